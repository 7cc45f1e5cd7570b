// esaas export usage: use as a file, which goes on where it ends after a break.
//
// Beside FILE lies FILE.cursor while FILE is not whole: what was asked for, and the cursor that it began at. How far it
// came is in FILE itself: its whole records (of .zst: its whole frames), and what is behind them is cut off. Without
// FILE.cursor, FILE is held against the export that is asked for. Holds a piece of the answer in memory, not more.

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "api/cli/commands.h"
#include "api/routes/billing/workbook.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "store/export/usage_file.h"
#include "store/export/zstd_frames.h"

namespace esaas::api::cli {
namespace {

namespace fs = std::filesystem;
namespace json = boost::json;

/// A server that folds a long log says nothing until it comes to the range.
constexpr std::chrono::seconds kSilence{900};
constexpr std::size_t kChunkBytes = 1U << 20U;
constexpr std::string_view kWorkbook = "xlsx";

struct ExportOptions {
  std::string format = "csv";
  std::string output, from, to, month, tenant, cluster;
  bool is_compressed = false;
  bool resumes = false;
};

std::string target_of(const ExportOptions& options) {
  return with_query("/v1/exports/usage", {{"format", options.format},
                                          {"compression", options.is_compressed ? "zstd" : ""},
                                          {"from", options.from},
                                          {"to", options.to},
                                          {"month", options.month},
                                          {"tenant", options.tenant},
                                          {"cluster", options.cluster}});
}

std::unexpected<Error> cannot(const std::string& what, const fs::path& path) {
  return fail(ErrorCode::kInternal, "cannot " + what + " " + path.string());
}

/// What FILE.cursor holds.
struct Begun {
  std::string target;
  std::string cursor;
};

fs::path state_path(const std::string& output) { return output + ".cursor"; }

Result<void> save(const Begun& begun, const std::string& output) {
  const fs::path path = state_path(output);
  const fs::path written = path.string() + ".new";
  std::ofstream file(written, std::ios::trunc);
  file << json::serialize(json::object{{"target", begun.target}, {"cursor", begun.cursor}}) << "\n";
  file.close();
  if (!file) return cannot("write", written);
  std::error_code error;
  fs::rename(written, path, error);
  if (error) return cannot("write", path);
  return {};
}

Result<Begun> load(const std::string& output) {
  std::ifstream file(state_path(output), std::ios::binary);
  const std::string text{std::istreambuf_iterator<char>(file), {}};
  ESAAS_TRY(const auto value, parse_json(text));
  Begun begun{text_at(value, {"target"}), text_at(value, {"cursor"})};
  if (begun.target.empty() || begun.cursor.empty()) return cannot("resume from", state_path(output));
  return begun;
}

/// How much of a file is whole.
struct Whole {
  std::uint64_t records = 0;
  std::uint64_t bytes = 0;
};

Result<Whole> whole_lines(std::istream& file, bool has_header) {
  Whole whole;
  std::uint64_t lines = 0;
  std::uint64_t offset = 0;
  std::vector<char> chunk(kChunkBytes);
  while (file.read(chunk.data(), static_cast<std::streamsize>(chunk.size())), file.gcount() > 0) {
    for (std::streamsize i = 0; i < file.gcount(); ++i) {
      ++offset;
      if (chunk[static_cast<std::size_t>(i)] != '\n') continue;
      ++lines;
      whole.bytes = offset;
    }
  }
  whole.records = lines > 0 && has_header ? lines - 1 : lines;
  // With no record there the server begins with the header again.
  if (whole.records == 0) whole.bytes = 0;
  return whole;
}

/// All frames but the last one, which may be the short one at the end.
Result<Whole> whole_frames(std::istream& file) {
  Whole whole;
  std::uint64_t last_size = 0;
  std::string bytes;
  std::vector<char> chunk(kChunkBytes);
  while (file.read(chunk.data(), static_cast<std::streamsize>(chunk.size())), file.gcount() > 0) {
    bytes.append(chunk.data(), static_cast<std::size_t>(file.gcount()));
    for (;;) {
      ESAAS_TRY(const std::size_t size, store::zstd_frame_size(bytes));
      if (size == 0) break;
      whole.bytes += last_size;
      if (last_size != 0) whole.records += store::kRecordsPerFrame;
      last_size = size;
      bytes.erase(0, size);
    }
  }
  return whole;
}

Result<Whole> measure(const std::string& output, const std::string& target) {
  std::ifstream file(output, std::ios::binary);
  if (!file) return Whole{};
  if (target.find("compression=zstd") != std::string::npos) return whole_frames(file);
  const bool has_header =
      target.find("format=csv") != std::string::npos || target.find("format=focus") != std::string::npos;
  return whole_lines(file, has_header);
}

/// Appends the answer to the file. `on_head` says where it begins.
Result<void> download(const Session& session, const std::string& target, const std::string& output,
                      std::ios::openmode mode, const std::function<Result<void>(const Reply&)>& on_head) {
  ESAAS_TRY(const auto client, session.connect());
  std::ofstream file;
  Result<void> written;
  const auto begin = [&](const Reply& head) {
    if (head.status != 200) return;
    if (on_head) written = on_head(head);
    if (!written) return;
    file.open(output, std::ios::binary | mode);
    if (!file) written = cannot("write", output);
  };
  const auto take = [&](std::string_view piece) {
    if (written && !file.write(piece.data(), static_cast<std::streamsize>(piece.size()))) {
      written = cannot("write", output);
    }
    return written.has_value();
  };
  auto reply = client->stream({.target = target, .on_head = begin}, take, kSilence);
  file.close();
  ESAAS_CHECK(written);
  if (!reply) return std::unexpected(std::move(reply).error());
  ESAAS_TRY(reply, expect_success(std::move(*reply)));
  if (!file) return cannot("write", output);
  std::error_code error;
  fs::remove(state_path(output), error);
  return {};
}

Result<void> begin(const Session& session, const ExportOptions& options) {
  const std::string target = target_of(options);
  return download(session, target, options.output, std::ios::trunc,
                  [&](const Reply& head) { return save({target, head.cursor}, options.output); });
}

Result<void> go_on(const Session& session, const ExportOptions& options) {
  ESAAS_TRY(const Begun begun, load(options.output));
  const std::string asked = target_of(options);
  if (asked != target_of({}) && asked != begun.target) {
    return fail(ErrorCode::kInvalidArgument,
                "resume: " + options.output + " was started as " + begun.target + ", but this export is " + asked,
                "resume", "same_export");
  }
  ESAAS_TRY(const Whole whole, measure(options.output, begun.target));
  std::error_code error;
  if (fs::exists(options.output, error)) fs::resize_file(options.output, whole.bytes, error);
  if (error) return cannot("cut", options.output);
  std::cerr << "resuming after " << whole.records << " records\n";
  return download(session, begun.target + "&cursor=" + begun.cursor + "&skip=" + std::to_string(whole.records),
                  options.output, std::ios::app, nullptr);
}

/// Beside a file that is held against the export that it should be.
struct Comparison {
  std::ifstream had;
  std::ofstream file;
  std::uint64_t size = 0;  ///< of the file as it was
  std::uint64_t same = 0;  ///< bytes
  bool differs = false;

  bool take(std::string_view piece) {
    const auto known = static_cast<std::size_t>(std::min<std::uint64_t>(size - same, piece.size()));
    std::string before(known, '\0');
    had.read(before.data(), static_cast<std::streamsize>(known));
    differs = !had || before != piece.substr(0, known);
    if (differs) return false;
    same += known;
    file.write(piece.data() + known, static_cast<std::streamsize>(piece.size() - known));
    return file.good();
  }
};

/// Nothing beside the file says what it is. An export of a past range is always the same, so it is asked for once more:
/// the file is all of it, or a beginning that goes on, or something else.
Result<void> compare(const Session& session, const ExportOptions& options) {
  const std::string& output = options.output;
  if (options.to.empty() && options.month.empty()) {
    return fail(ErrorCode::kInvalidArgument,
                "resume: there is no " + state_path(output).string() +
                    ": specify --month, or --from and --to, to check " + output + " against that export",
                "resume", "known_export");
  }
  std::error_code error;
  const std::uint64_t size = fs::file_size(output, error);
  if (error) return cannot("read", output);
  ESAAS_TRY(const auto client, session.connect());
  Comparison comparison{.had = std::ifstream(output, std::ios::binary),
                        .file = std::ofstream(output, std::ios::binary | std::ios::app),
                        .size = size};
  if (!comparison.had || !comparison.file) return cannot("write", output);
  const auto take = [&](std::string_view piece) { return comparison.take(piece); };
  auto reply = client->stream({.target = target_of(options)}, take, kSilence);
  comparison.file.close();
  const bool is_answered = reply && reply->status == 200;
  if (comparison.differs || (is_answered && comparison.same < comparison.size)) {
    return fail(
        ErrorCode::kInvalidArgument,
        "resume: " + output + " does not belong to this export: it has another range or format, or was modified",
        "resume", "same_export");
  }
  if (!comparison.file) return cannot("write", output);
  if (!reply) return std::unexpected(std::move(reply).error());
  ESAAS_CHECK(expect_success(std::move(*reply)));
  std::cerr << output << " is complete\n";
  return {};
}

/// For spreadsheets: written anew as a whole, beside the file, whose place it then takes.
Result<void> write_workbook(const Session& session, ExportOptions options) {
  if (options.output.empty() || options.resumes || options.is_compressed) {
    return fail(ErrorCode::kInvalidArgument,
                "format: xlsx needs an output file (--out) and does not support --resume or --zstd", "format",
                "whole_file");
  }
  ESAAS_TRY(const auto client, session.connect());
  const fs::path written = options.output + ".new";
  Workbook workbook(written, {"from", "to"});
  std::string line;
  Result<void> read;
  const auto take = [&](std::string_view piece) {
    for (auto end = piece.find('\n'); read && end != std::string_view::npos; end = piece.find('\n')) {
      const auto record = parse_json(line.append(piece.substr(0, end)));
      if (!record) read = std::unexpected(record.error());
      if (read) workbook.add(record->as_object());
      line.clear();
      piece.remove_prefix(end + 1);
    }
    line += piece;
    return read.has_value();
  };
  options.format = "jsonl";
  auto reply = client->stream({.target = target_of(options)}, take, kSilence);
  ESAAS_CHECK(read);
  if (!reply) return std::unexpected(std::move(reply).error());
  ESAAS_CHECK(expect_success(std::move(*reply)));
  ESAAS_CHECK(workbook.finish());
  std::error_code error;
  fs::rename(written, options.output, error);
  if (error) return cannot("write", options.output);
  return {};
}

Result<void> write_file(const Session& session, const ExportOptions& options) {
  if (options.format == kWorkbook) return write_workbook(session, options);
  if (!options.resumes) return begin(session, options);
  if (fs::exists(state_path(options.output))) return go_on(session, options);  // also before its first byte came
  return fs::exists(options.output) ? compare(session, options) : begin(session, options);
}

int run(const Session& session, const ExportOptions& options) {
  if (options.output.empty() && options.resumes) session.no_effect("--resume", "without --out");
  if (options.output.empty() && options.format != kWorkbook) return print_stream(session, target_of(options));
  const auto done = write_file(session, options);
  if (done) return kSuccess;
  const int code = print_error(done.error());
  if (fs::exists(state_path(options.output))) {
    std::cerr << options.output << " is incomplete: repeat the command with --resume to continue\n";
  }
  return code;
}

}  // namespace

void add_export_commands(CLI::App& app, const Session& session, Action& action) {
  auto* exports = app.add_subcommand("export", "Export data for other programs");
  exports->require_subcommand(1);
  auto options = std::make_shared<ExportOptions>();
  auto* command = exports->add_subcommand("usage", "Export usage as CSV, JSON lines, CloudEvents, FOCUS or a workbook");
  command
      ->add_option("--format", options->format, "csv, jsonl, cloudevents, focus, focus-1.1, or xlsx for spreadsheets")
      ->capture_default_str();
  auto* out = command->add_option("--out", options->output, "Output file; default: standard output");
  // -o was released as the file here, and is the format everywhere else.
  const auto file_or_format = [options, command, out, &session](const std::string& text) {
    if (!std::set<std::string>{"json", "csv", "yaml", "table", "wide"}.contains(text)) {
      if (out->count() > 0) throw CLI::ExcludesError("--out", "-o FILE");
      options->output = text;
    } else if (command->count("--format") == 0 && (text == "json" || text == "csv")) {
      options->format = text == "json" ? "jsonl" : "csv";
    } else {
      session.no_effect("--output", "on this output: use --format, and --out for a file");
    }
  };
  command->add_option_function<std::string>("--output,-o", file_or_format)->group("");
  command->add_flag("--resume", options->resumes, "Continue an interrupted export at the end of the file");
  command->add_flag("--zstd", options->is_compressed, "Compress the file with zstd");
  command->add_option("--from,--since", options->from,
                      "Start: a date, an RFC 3339 time or a duration such as 7d; default: 30 days before --to");
  command->add_option("--to", options->to, "End, exclusive; default: now");
  command->add_option("--month", options->month,
                      "In place of --from and --to, such as 2026-11; with --tenant, by its time zone");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--cluster", options->cluster, "Only this cluster's");
  command->callback([options, &session, &action] { action = [options, &session] { return run(session, *options); }; });
}

}  // namespace esaas::api::cli
