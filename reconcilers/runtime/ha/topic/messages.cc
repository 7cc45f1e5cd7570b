#include "reconcilers/runtime/ha/topic/messages.h"

#include "store/log/idempotency_codec.h"

namespace esaas::store::topic {
namespace {

constexpr std::string_view kLogMagic = "esl1";
constexpr std::string_view kSharedMagic = "ess1";

std::string framed(std::string_view magic, const google::protobuf::MessageLite& message) {
  std::string bytes(magic);
  message.AppendToString(&bytes);
  return bytes;
}

template <typename Message>
std::optional<Message> unframed(std::string_view magic, std::string_view bytes) {
  if (!bytes.starts_with(magic)) return std::nullopt;
  bytes.remove_prefix(magic.size());
  Message message;
  if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return std::nullopt;
  return message;
}

}  // namespace

std::string encode_claim(const std::string& controller, std::uint64_t beginning) {
  LogMessage message;
  message.mutable_claim()->set_controller(controller);
  message.mutable_claim()->set_beginning(beginning);
  return framed(kLogMagic, message);
}

std::vector<std::string> encode_batch(std::uint64_t first_seq, std::span<const std::string> records,
                                      std::span<const IdempotencyEntry> keys, std::size_t slice_bytes) {
  Records batch;
  for (const std::string& record : records) batch.add_records(record);
  for (const IdempotencyEntry& entry : keys) {
    Key& key = *batch.add_keys();
    key.set_key(entry.key);
    key.set_answer(encode_idempotency(entry));
  }
  const std::string whole = batch.SerializeAsString();
  LogMessage message;
  Part& part = *message.mutable_part();
  part.set_first_seq(first_seq);
  part.set_count(static_cast<std::uint32_t>((whole.size() + slice_bytes - 1) / slice_bytes));
  std::vector<std::string> messages;
  for (std::uint32_t index = 0; index < part.count(); ++index) {
    part.set_index(index);
    part.set_slice(whole.substr(index * slice_bytes, slice_bytes));
    messages.push_back(framed(kLogMagic, message));
  }
  return messages;
}

std::string encode_shared(const Shared& shared) { return framed(kSharedMagic, shared); }

std::string key_of(const Shared& shared) {
  switch (shared.kind_case()) {
    case Shared::kHeartbeat: return "heartbeat/" + shared.heartbeat().controller();
    case Shared::kPresence: return "presence/" + shared.presence().controller();
    case Shared::kSecret:
      return "secret/" + shared.secret().id() + "/" + std::to_string(shared.secret().version()) + "/" +
             std::to_string(shared.secret().writer());
    case Shared::kTokenUse: return "token-use";
    case Shared::kLoss: return "loss/" + shared.loss().controller();
    case Shared::kGate:
    case Shared::KIND_NOT_SET: break;
  }
  return "gate";
}

std::optional<LogMessage> decode_log_message(std::string_view bytes) { return unframed<LogMessage>(kLogMagic, bytes); }
std::optional<Shared> decode_shared(std::string_view bytes) { return unframed<Shared>(kSharedMagic, bytes); }

}  // namespace esaas::store::topic
