#include "core/commands/attribution.h"

#include "core/base/text.h"
#include "core/events/event.pb.h"

namespace esaas::command {
namespace {

constexpr std::size_t kUrlBytesMax = 2'000;

}  // namespace

void attribute(event::Event& event, const Context& context) {
  event::Actor& actor = *event.mutable_actor();
  actor.set_kind(context.caller.via.empty() ? event::ACTOR_KIND_USER : event::ACTOR_KIND_CONTROLLER);
  if (!context.caller.via.empty()) actor.set_via(context.caller.via);
  actor.set_name(context.caller.actor());
  if (!context.caller.person.empty() && !context.caller.token_id.empty()) actor.set_token_id(context.caller.token_id);
  actor.set_address(context.caller.address);
}

void attribute_with_request(event::Event& event, const Context& context) {
  attribute(event, context);
  event.mutable_actor()->set_method(to_valid_utf8(context.caller.method));
  event.mutable_actor()->set_url(to_valid_utf8(context.caller.url.substr(0, kUrlBytesMax)));
}

}  // namespace esaas::command
