#pragma once
// Sheets: the receipts of new documents, many in one document, because a document for each would double the writes. A
// document's own receipt outranks its line on a sheet (receipts.h).

#include <map>
#include <string>

#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

/// The field by which the sheet of a document is found.
inline constexpr char kSheetTerms[] = "copy_terms";

/// By Document::key, the `line_digest` of its content.
using Lines = std::map<std::string, std::string>;
std::string line_digest(const Document& document);

/// Only for documents that have no receipt yet.
Result<void> write_sheets(const Place& receipts, const std::string& index, const Documents& documents);
/// The lines of these documents. A digest is empty where two sheets disagree.
Result<Lines> read_lines(const Place& receipts, const std::string& index, const Documents& documents);
/// Not beside another call for the same index.
Result<void> strike_lines(const Place& receipts, const std::string& index, const Documents& documents);
/// Empty for any other document of the receipts.
Lines lines_of(const Json& sheet);

}  // namespace esaas::copy
