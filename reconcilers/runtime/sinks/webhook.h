#pragma once
// Webhook: a Destination that takes events by POST, one request for a delivery, in one of three formats:
//
// - an envelope: {"sink":"NAME","first_seq":FIRST,"last_seq":LAST,"events":[...]}
// - CloudEvents, batched (application/cloudevents-batch+json): [...]
// - CloudEvents one by one (application/cloudevents+json): the event; a delivery then has one
//
// with the headers ESaaS-Sink, ESaaS-First-Seq, ESaaS-Last-Seq and, when there is a secret, ESaaS-Signature:
// sha256=HEX, the HMAC-SHA-256 of the body; or the secret itself as the token of Authorization. Any 2xx takes them;
// what else is answered does not. What a 429 or 503 says by Retry-After is what it asks to wait. A 410 is its last
// word, and a 413 says that the delivery is too large. A redirect is not followed: the answer's error names where it
// leads.
//
// Who takes CloudEvents is asked first whether they are wanted, as CloudEvents over webhooks 1.0 has it (OPTIONS): one
// that allows others alone gets none. Many receivers know no such question, and are sent them.

#include <memory>
#include <string>
#include <string_view>

#include "core/model/web_url.h"
#include "reconcilers/runtime/sinks/destination.h"

namespace esaas::sinks {

enum class WebhookFormat : std::uint8_t { kEnvelope, kCloudEvent, kCloudEventsBatch };

/// Of model::WebhookSink::format. kInvalidArgument when this program knows no such format.
Result<WebhookFormat> webhook_format(std::string_view name);

/// The body of the request.
std::string webhook_body(const Delivery& delivery, WebhookFormat format = WebhookFormat::kEnvelope);
/// "sha256=" and 64 lower-case hexadecimal digits.
std::string webhook_signature(std::string_view body, std::string_view secret);

enum class SecretUse : std::uint8_t { kSigns, kBearer };

/// `secret` empty: there is none. A server over TLS has to have a certificate that this machine trusts.
std::unique_ptr<Destination> make_webhook(model::WebUrl url, std::string secret,
                                          WebhookFormat format = WebhookFormat::kEnvelope,
                                          SecretUse use = SecretUse::kSigns);

}  // namespace esaas::sinks
