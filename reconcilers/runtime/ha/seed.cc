#include "reconcilers/runtime/ha/seed.h"

#include <re2/re2.h>

#include <utility>
#include <vector>

#include "reconcilers/runtime/http/fetch.h"
#include "reconcilers/runtime/kafka/deadline.h"
#include "store/layout.h"
#include "store/log/log_checkpoint.h"
#include "store/os/durable_file.h"

namespace esaas::ha {
namespace {

namespace asio = boost::asio;
namespace fs = std::filesystem;

constexpr std::size_t kPieceBytes = 1U << 20U;
constexpr std::size_t kLineBytesMax = 256;
constexpr std::chrono::seconds kSilenceMax{35};
constexpr char kOutgoing[] = "seed.outgoing";
constexpr char kIncoming[] = "seed.incoming";

asio::awaitable<Result<void>> download(PeerLink& link, std::string url, SeedUnpacker& unpacker,
                                       const std::function<bool()>& goes_on) {
  const auto opened = co_await link.connect(url, kafka::within(kSilenceMax));
  if (!opened) co_return fail(ErrorCode::kUnavailable, url + ": " + opened.error().why);
  http_client::Request request{.target = "/seed"};
  request.headers.emplace_back(kPeerHeader, link.vouch(kOwnRequest, request.target, {}, {}));
  const auto head = co_await (*opened)->ask(std::move(request), std::nullopt);
  if (!head) co_return fail(ErrorCode::kUnavailable, url + ": " + head.error().why);
  if (head->status == 429) co_return fail(ErrorCode::kResourceExhausted, url + " is seeding another standby");
  if (head->status != 200) co_return fail(ErrorCode::kUnavailable, url + " answered " + std::to_string(head->status));
  while (!unpacker.is_whole()) {
    (*opened)->set_deadline(kafka::within(kSilenceMax));
    const auto piece = co_await (*opened)->next_piece();
    if (!piece || piece->empty() || !goes_on())
      co_return fail(ErrorCode::kUnavailable, "the seed from " + url + " ended early");
    ESAAS_CO_CHECK(unpacker.take(*piece));
  }
  co_return Result<void>();
}

/// The log comes last: a directory that has one is not seeded again.
Result<void> put_seed_in_place(const fs::path& incoming, const fs::path& data_dir) {
  ESAAS_CHECK(store::acknowledge_all(store::log_directory(incoming)));
  for (const auto directory : {&store::snapshot_directory, &store::past_directory, &store::log_directory}) {
    std::error_code error;
    fs::create_directories(directory(incoming), error);
    ESAAS_CHECK(store::sync_directory(directory(incoming)));
    fs::remove_all(directory(data_dir), error);
    fs::rename(directory(incoming), directory(data_dir), error);
    if (error)
      return fail(ErrorCode::kInternal, "cannot create " + directory(data_dir).string() + ": " + error.message());
  }
  return store::sync_directory(data_dir);
}

}  // namespace

SeedPacker::SeedPacker(const fs::path& data_dir) : data_dir_(data_dir), folder_(data_dir / kOutgoing) {}

SeedPacker::~SeedPacker() {
  std::error_code ignored;
  fs::remove_all(folder_, ignored);
}

/// The log comes last, so it reaches at least as far as the position and the snapshots.
Result<bool> SeedPacker::link(const store::DurableLog& log) {
  std::error_code ignored;  // each of these only saves time
  for (const auto directory : {&store::snapshot_directory, &store::past_directory}) {
    for (const auto& entry : fs::recursive_directory_iterator(directory(data_dir_), ignored)) {
      if (!entry.is_regular_file(ignored) || entry.path().extension() == ".tmp") continue;
      const fs::path linked = folder_ / entry.path().lexically_relative(data_dir_);
      fs::create_directories(linked.parent_path(), ignored);
      fs::create_hard_link(entry, linked, ignored);
    }
  }
  fs::create_directories(store::log_directory(folder_), ignored);
  fs::copy_file(store::topic_position_file(data_dir_), store::topic_position_file(folder_), ignored);
  ESAAS_CHECK(store::checkpoint_log(log, store::log_directory(folder_)));
  for (const auto& entry : fs::recursive_directory_iterator(folder_, ignored)) {
    if (entry.is_regular_file(ignored)) files_.emplace_back(entry.path(), entry.file_size(ignored));
  }
  return true;
}

Result<std::string> SeedPacker::next_piece() {
  if (bytes_left_ > 0) {
    std::string piece(std::min<std::uint64_t>(bytes_left_, kPieceBytes), '\0');
    bytes_left_ -= piece.size();
    if (file_.read(piece.data(), static_cast<std::streamsize>(piece.size()))) return piece;
    return fail(ErrorCode::kInternal, "cannot read a file below " + folder_.string());
  }
  if (files_.empty()) return std::exchange(has_ended_, true) ? "" : "end\n";
  const auto [path, bytes] = files_.back();
  files_.pop_back();
  file_ = std::ifstream(path, std::ios::binary);
  bytes_left_ = bytes;
  return std::to_string(bytes) + " " + path.lexically_relative(folder_).string() + "\n";
}

Result<void> fetch_seed(PeerLink& link, const std::string& url, const fs::path& data_dir,
                        const std::function<bool()>& goes_on) {
  SeedUnpacker unpacker(data_dir / kIncoming);
  asio::io_context io;
  auto done = http_client::wait_for(io, download(link, url, unpacker, goes_on));
  if (done) done = put_seed_in_place(data_dir / kIncoming, data_dir);
  remove_unfinished_seeds(data_dir);
  return done;
}

void remove_unfinished_seeds(const fs::path& data_dir) {
  std::error_code ignored;
  for (const char* folder : {kOutgoing, kIncoming}) fs::remove_all(data_dir / folder, ignored);
}

Result<void> SeedUnpacker::take(std::string_view piece) {
  while (!piece.empty()) {
    if (bytes_left_ > 0) {
      const std::string_view bytes = piece.substr(0, bytes_left_);
      file_.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
      piece.remove_prefix(bytes.size());
      bytes_left_ -= bytes.size();
      if (bytes_left_ == 0) ESAAS_CHECK(end_file());
      continue;
    }
    const std::size_t end = piece.find('\n');
    line_ += piece.substr(0, end);
    if (is_whole_ || line_.size() > kLineBytesMax) return fail(ErrorCode::kDataLoss, "the seed is malformed");
    if (end == std::string_view::npos) break;
    piece.remove_prefix(end + 1);
    ESAAS_CHECK(begin_file(std::exchange(line_, {})));
  }
  return {};
}

Result<void> SeedUnpacker::begin_file(const std::string& line) {
  is_whole_ = line == "end";
  if (is_whole_) return {};
  static const re2::RE2 kFileLine(R"((\d+) (log/TOPIC|(?:log/db|snapshots|past/version-\d+)/\w[\w.-]*))");
  std::string name;
  if (!re2::RE2::FullMatch(line, kFileLine, &bytes_left_, &name))
    return fail(ErrorCode::kDataLoss, "the seed names an unknown file");
  path_ = folder_ / name;
  std::error_code ignored;
  fs::create_directories(path_.parent_path(), ignored);
  file_ = std::ofstream(path_, std::ios::binary | std::ios::trunc);
  return bytes_left_ == 0 || !file_ ? end_file() : Result<void>();
}

Result<void> SeedUnpacker::end_file() {
  file_.close();
  if (!file_) return fail(ErrorCode::kInternal, "cannot write " + path_.string());
  return store::sync_file(path_);
}

}  // namespace esaas::ha
