#include "reconcilers/runtime/copy/sheets.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "reconcilers/runtime/copy/refresh.h"

namespace esaas::copy {
namespace {

/// Larger sheets are cheaper to write, and dearer to read for one document.
constexpr std::size_t kLinesMax = 64;
constexpr std::ptrdiff_t kSheetsInOneRead = 256;
/// Terms that collide only bring a sheet too many.
constexpr std::size_t kTermDigits = 10;
constexpr std::size_t kDigestDigits = 16;
/// One string, which is the cheapest for the engine. Each line is a digest, the size of a key, a colon and the key.
constexpr char kLines[] = "copy_lines";

std::string term_of(const std::string& index, const std::string& key) {
  return digest_of(index + "/" + key).substr(0, kTermDigits);
}

std::string sheet_of(const std::string& index, const Lines& lines) {
  std::string terms;
  std::string text;
  for (const auto& [key, digest] : lines) {
    terms.append(term_of(index, key)).append(" ");
    text.append(digest).append(std::to_string(key.size())).append(":").append(key);
  }
  return serialize(Object{{"copy_index", index}, {kSheetTerms, terms}, {kLines, text}});
}

std::set<std::string> keys_of(const Documents& documents) {
  std::set<std::string> keys;
  for (const Document& document : documents) keys.insert(document.key());
  return keys;
}

/// Visits each sheet of the index that may have one of the keys, with its id.
Result<void> visit_sheets(const Place& receipts, const std::string& index, const std::set<std::string>& keys,
                          const std::function<void(const std::string&, Lines)>& visit) {
  if (keys.empty()) return {};
  Array terms;
  for (const std::string& key : keys) terms.emplace_back(term_of(index, key));
  // As a filter, because 2.x limits the terms of a query.
  const Object query{{"bool", Object{{"filter", Object{{"terms", Object{{kSheetTerms, std::move(terms)}}}}}}}};
  ESAAS_CHECK(refresh(receipts));
  return scan(receipts, {.query = query, .with_source = false, .page = kSheetsInOneRead},
              [&](Documents& page) -> Result<void> {
                ESAAS_TRY(const auto sheets, look_up(receipts, page, true));
                for (const std::optional<Document>& sheet : sheets) {
                  if (!sheet) continue;
                  ESAAS_TRY(const Json json, parse_json(sheet->source));
                  if (text_at(json, {"copy_index"}) == index) visit(sheet->id, lines_of(json));
                }
                return {};
              });
}

}  // namespace

std::string line_digest(const Document& document) { return document.content().substr(0, kDigestDigits); }

Lines lines_of(const Json& sheet) {
  Lines lines;
  for (std::string_view rest = string_at(sheet, {kLines}); rest.size() > kDigestDigits && rest.contains(':');) {
    std::size_t size = 0;
    std::from_chars(rest.data() + kDigestDigits, rest.data() + rest.size(), size);
    const std::string_view key = rest.substr(rest.find(':') + 1, size);
    lines.emplace(key, rest.substr(0, kDigestDigits));
    rest.remove_prefix(rest.find(':') + 1 + key.size());
  }
  return lines;
}

Result<void> write_sheets(const Place& receipts, const std::string& index, const Documents& documents) {
  Documents sheets;
  for (std::size_t first = 0; first < documents.size(); first += kLinesMax) {
    Lines lines;
    for (std::size_t i = first; i < std::min(first + kLinesMax, documents.size()); ++i)
      lines.emplace(documents[i].key(), line_digest(documents[i]));
    std::string source = sheet_of(index, lines);
    sheets.push_back({.id = "sheet:" + digest_of(source), .source = std::move(source)});
  }
  return write_documents(receipts, sheets);
}

Result<Lines> read_lines(const Place& receipts, const std::string& index, const Documents& documents) {
  const std::set<std::string> keys = keys_of(documents);
  Lines found;
  ESAAS_CHECK(visit_sheets(receipts, index, keys, [&](const std::string&, const Lines& lines) {
    for (const auto& [key, digest] : lines) {
      if (keys.contains(key) && found.emplace(key, digest).first->second != digest) found[key].clear();
    }
  }));
  return found;
}

Result<void> strike_lines(const Place& receipts, const std::string& index, const Documents& documents) {
  const std::set<std::string> keys = keys_of(documents);
  Documents shorter;
  Documents emptied;
  ESAAS_CHECK(visit_sheets(receipts, index, keys, [&](const std::string& id, Lines lines) {
    if (std::erase_if(lines, [&](const auto& line) { return keys.contains(line.first); }) == 0) return;
    (lines.empty() ? emptied : shorter).push_back({.id = id, .source = sheet_of(index, lines)});
  }));
  ESAAS_CHECK(write_documents(receipts, shorter));
  return delete_documents(receipts, emptied);
}

}  // namespace esaas::copy
