#include "store/export/focus_records.h"

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

namespace esaas::store {
namespace {

constexpr const char* kService = "Elasticsearch";
constexpr const char* kProvider = "ESaaS";
constexpr unsigned kUnitPriceDecimals = 12;  // billionths times thousandths
constexpr unsigned kHourDecimals = 9;

/// The unit of ConsumedQuantity, how many decimals make it of the bill's quantity, and the unit that has a price.
struct Units {
  std::string consumed;
  unsigned decimals = 6;
  std::string priced;
};

Units units_of(BillKind kind) {
  switch (kind) {
    case BillKind::kCpu: return {"Core-Seconds", 9, "Core-Hours"};
    case BillKind::kMemory:
    case BillKind::kStorage:
    case BillKind::kSsd: return {"MiB-Seconds", 6, "GiB-Hours"};
    case BillKind::kCluster: break;
  }
  return {"Cluster-Seconds", 6, "Cluster-Hours"};
}

/// RFC 3339 to the second where it is a whole one, as FOCUS shows moments.
std::string moment(std::int64_t us) {
  std::string text = to_rfc3339(from_us(us));
  if (const auto point = text.find(".000000Z"); point != std::string::npos) text.replace(point, 8, "Z");
  return text;
}

Result<std::string> exact_cost(const FocusRow& row) {
  billing::Quantity unit_price = 0;
  billing::Quantity cost = 0;
  const bool is_too_large =
      __builtin_mul_overflow(billing::Quantity{row.price_nanos}, row.factor_permille, &unit_price) ||
      __builtin_mul_overflow(unit_price, row.nano_hours, &cost);
  if (is_too_large) return fail(ErrorCode::kResourceExhausted, "what " + row.cluster + " costs is too large to export");
  return fixed_decimal(cost, kUnitPriceDecimals + kHourDecimals);
}

/// Readers that guess types would take a column of whole numbers for something else than costs.
std::string cost_text(const FocusRow& row) {
  return billing::to_decimal(row.amount_minor, row.minor_digits) + (row.minor_digits == 0 ? ".0" : "");
}

std::string tags_of(const FocusRow& row) {
  boost::json::object tags;
  for (const model::Label& label : row.labels) tags[label.key()] = label.value();
  return boost::json::serialize(tags);
}

/// FOCUS knows credits, taxes, and adjustments for all else that is no use.
std::string category_of(const FocusRow& row) {
  if (row.charge.empty()) return "Usage";
  if (row.charge == "tax") return "Tax";
  return row.charge == "credit" || row.charge == "free_use" ? "Credit" : "Adjustment";
}

/// What FOCUS 1.1 has besides.
constexpr std::array<std::string_view, 5> kColumnsOf11{"CommitmentDiscountQuantity", "CommitmentDiscountUnit",
                                                       "ServiceSubcategory", "SkuMeter", "SkuPriceDetails"};

std::string meter_of(BillKind kind) {
  switch (kind) {
    case BillKind::kCpu: return "CPU Usage";
    case BillKind::kMemory: return "Memory Usage";
    case BillKind::kStorage: return "Storage Usage";
    case BillKind::kSsd: return "SSD Usage";
    case BillKind::kCluster: break;
  }
  return "Cluster Existence";
}

/// Of one unit that has a price.
std::string price_details(const FocusRow& row) {
  boost::json::object details;
  if (row.kind == BillKind::kCpu) details["CoreCount"] = 1;
  if (row.kind == BillKind::kMemory) details["MemorySize"] = 1;
  if (row.kind == BillKind::kStorage || row.kind == BillKind::kSsd) details["DiskSpace"] = 1;
  if (row.kind == BillKind::kSsd) details["DiskType"] = "SSD";
  details["x_FactorPermille"] = row.factor_permille;
  return boost::json::serialize(details);
}

std::string describe(const FocusRow& row) {
  if (!row.charge.empty()) return row.text + ", by " + row.invoice;
  std::string text = std::string(name_of(row.kind)) + " of cluster " + row.cluster;
  if (!row.invoice.empty()) return text + ", settled by " + row.invoice;
  if (row.factor_permille != 1'000) text += ", at " + fixed_decimal(row.factor_permille, 3) + " times the price";
  return row.price_list.empty() ? text + ", before there was a price" : text + ", by " + row.price_list;
}

std::string price_id(const FocusRow& row) {
  return std::string(name_of(row.kind)) + "/" + (row.price_list.empty() ? "none" : row.price_list) + "/" +
         std::to_string(row.factor_permille);
}

struct Costs {
  std::string billed;
  std::string listed;
  std::string unit_price;
};

Result<Costs> costs_of(const FocusRow& row) {
  Costs costs{.billed = cost_text(row), .listed = cost_text(row), .unit_price = {}};
  if (!row.invoice.empty()) return costs;
  ESAAS_TRY(costs.listed, exact_cost(row));
  costs.unit_price = fixed_decimal(billing::Quantity{row.price_nanos} * row.factor_permille, kUnitPriceDecimals);
  return costs;
}

/// Hands the columns to `write`, so that header and rows cannot disagree about them.
template <typename Write>
Result<void> with_columns(const FocusRow& row, FocusVersion version, Write&& write) {
  const bool is_use = row.invoice.empty();
  const bool is_charge = !row.charge.empty();
  const auto of_cluster = [&](std::string text) { return is_charge ? std::string() : std::move(text); };
  // What is on the first invoice of a month corrects nothing.
  const bool is_correction = !is_use && !(is_charge && row.from_us == row.month_from_us);
  const Units units = units_of(row.kind);
  ESAAS_TRY(const Costs costs, costs_of(row));
  const auto use = [&](std::string text) { return is_use ? std::move(text) : std::string(); };
  std::vector<Field> fields{
      {"AvailabilityZone", {}},
      {"BilledCost", costs.billed, true},
      {"BillingAccountId", row.tenant},
      {"BillingAccountName", row.tenant},
      {"BillingCurrency", row.currency},
      {"BillingPeriodEnd", moment(row.month_to_us)},
      {"BillingPeriodStart", moment(row.month_from_us)},
      {"ChargeCategory", category_of(row)},
      {"ChargeClass", is_correction ? "Correction" : ""},
      {"ChargeDescription", describe(row)},
      {"ChargeFrequency", is_charge ? "One-Time" : "Usage-Based"},
      {"ChargePeriodEnd", moment(row.to_us)},
      {"ChargePeriodStart", moment(row.from_us)},
      {"CommitmentDiscountCategory", {}},
      {"CommitmentDiscountId", {}},
      {"CommitmentDiscountName", {}},
      {"CommitmentDiscountQuantity", {}, true},
      {"CommitmentDiscountStatus", {}},
      {"CommitmentDiscountType", {}},
      {"CommitmentDiscountUnit", {}},
      {"ConsumedQuantity", use(fixed_decimal(row.quantity, units.decimals)), true},
      {"ConsumedUnit", use(units.consumed)},
      {"ContractedCost", costs.listed, true},
      {"ContractedUnitPrice", costs.unit_price, true},
      {"EffectiveCost", costs.billed, true},
      {"InvoiceIssuerName", kProvider},
      {"ListCost", costs.listed, true},
      {"ListUnitPrice", costs.unit_price, true},
      {"PricingCategory", use("Standard")},
      {"PricingQuantity", use(fixed_decimal(row.nano_hours, kHourDecimals)), true},
      {"PricingUnit", use(units.priced)},
      {"ProviderName", kProvider},
      {"PublisherName", kProvider},
      {"RegionId", {}},
      {"RegionName", {}},
      {"ResourceId", row.cluster},
      {"ResourceName", row.cluster},
      {"ResourceType", of_cluster("Cluster")},
      {"ServiceCategory", "Databases"},
      {"ServiceName", kService},
      {"ServiceSubcategory", "NoSQL"},
      {"SkuId", of_cluster(std::string(name_of(row.kind)))},
      {"SkuMeter", of_cluster(meter_of(row.kind))},
      {"SkuPriceDetails", of_cluster(price_details(row))},
      {"SkuPriceId", of_cluster(price_id(row))},
      {"SubAccountId", {}},
      {"SubAccountName", {}},
      {"Tags", tags_of(row)},
      {"x_FirstSeq", std::to_string(row.first_seq), true},
      {"x_InvoiceId", row.invoice},
      {"x_LastSeq", std::to_string(row.last_seq), true},
  };
  if (version == FocusVersion::k10) {
    std::erase_if(fields,
                  [](const Field& field) { return std::ranges::find(kColumnsOf11, field.name) != kColumnsOf11.end(); });
  }
  write(fields);
  return {};
}

}  // namespace

std::string FocusRecords::header(FocusVersion version) {
  std::string text;
  const FocusRow any;
  const auto written =
      with_columns(any, version, [&](std::span<const Field> fields) { append_csv_header(fields, text); });
  return written ? text : std::string();
}

Result<bool> FocusRecords::next(std::string* out) {
  if (position_ == rows_.size()) {
    ESAAS_TRY(rows_, usage_->next());
    position_ = 0;
    if (rows_.empty()) return false;
  }
  const FocusRow& row = rows_[position_++];
  if (out == nullptr) return true;
  ESAAS_CHECK(with_columns(row, version_, [&](std::span<const Field> fields) { append_csv(fields, *out); }));
  return true;
}

}  // namespace esaas::store
