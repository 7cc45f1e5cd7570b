#include "store/views/monitoring_sentences.h"

#include "core/base/time.h"
#include "core/model/lost_range.h"
#include "store/views/because.h"

namespace esaas::store {

std::string say(const event::AlertFired& e) {
  return "Alert " + e.alert().name() + " fired" + because(e.alert().summary());
}
std::string say(const event::AlertResolved& e) { return "Alert " + e.name() + " ended" + because(e.why()); }
std::string say(const event::AlertSilenced& e) {
  return "Alert " + e.silence().alert() + " was silenced until " + to_rfc3339(from_us(e.silence().expires_at_us())) +
         because(e.silence().reason());
}
std::string say(const event::SilenceEnded& e) {
  return "Alert " + e.alert() + " is no longer silenced" + because(e.reason());
}
std::string say(const event::MessagesLost& e) {
  const model::LostRange& range = e.ranges().empty() ? model::LostRange::default_instance() : e.ranges(0);
  const std::string others = e.ranges_size() > 1 ? " Further ranges: " + std::to_string(e.ranges_size() - 1) + "." : "";
  return "Indexer " + range.group() + " has missed messages. " + model::loss_in_words(range) + others;
}
std::string say(const event::AutoscalingSet& e) {
  return "Autoscaling of group " + e.group() + (e.has_after() ? " was set" : " was turned off") + because(e.reason());
}
std::string say(const event::ScalingDecided& e) {
  const std::string change = "group " + e.group() + " from " + std::to_string(e.count_before()) + " to " +
                             std::to_string(e.count_after()) + because(e.why());
  switch (e.outcome()) {
    case model::SCALING_OUTCOME_ADVISED: return "The autoscaler advises scaling " + change;
    case model::SCALING_OUTCOME_ACTED: return "The autoscaler scales " + change;
    case model::SCALING_OUTCOME_HELD: return "The autoscaler cannot scale " + change;
    default: return "The autoscaler leaves group " + e.group() + " as it is" + because(e.why());
  }
}

}  // namespace esaas::store
