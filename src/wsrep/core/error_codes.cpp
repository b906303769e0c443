#include "wsrep/core/error_codes.hpp"

#include <algorithm>
#include <array>

namespace hauberk::wsrep {
namespace {

/// One code, or all from the first to the last.
struct codes {
  std::uint32_t first = 0;
  std::uint32_t last = first;
};

// clang-format off
constexpr auto not_there = std::to_array<codes>({
    {1008}, {1051}, {1091}, {4091, 4092},        // a database, table, column, key, sequence or view
    {1305}, {1360}, {1477}, {1507}, {1539},      // a routine or plugin, trigger, server, partition or event
    {1141}, {1147}, {1269}, {1396}, {1403}, {1962},  // an account, role or grant
});

// A code that is missing here costs time and no data: where it fails everywhere, all servers have to say so.
// A row that is too large (1118) is left out, since `innodb_strict_mode` decides that.
constexpr auto of_data = std::to_array<codes>({
    // Something is there already.
    {1007}, {1050}, {1060, 1061}, {1068}, {1125}, {1304}, {1359}, {1476}, {1517}, {1537}, {1551}, {1826},
    {1831}, {1973}, {1975}, {4135},
    // Something that is named is not there, or is of another kind.
    {1049}, {1052}, {1054}, {1066}, {1072}, {1082}, {1109}, {1133}, {1146}, {1176}, {1347}, {1356}, {1449},
    {1735}, {1959}, {1961}, {1965}, {1974}, {1976}, {4031}, {4089, 4090}, {4124}, {4156},
    // Rows do not fit: keys, NULL, lengths, ranges, conversions and checks.
    {1022}, {1032}, {1048}, {1062}, {1136}, {1138}, {1169}, {1263, 1265}, {1292}, {1364, 1367}, {1406}, {1416},
    {1526}, {1569}, {1586}, {1690}, {1737}, {1859}, {1916, 1918}, {1977}, {4025}, {4084, 4086},
    // Foreign keys, also in InnoDB's own codes.
    {121}, {150}, {1215, 1217}, {1239, 1240}, {1451, 1452}, {1553}, {1701}, {1761, 1762}, {1821, 1822},
    {1824, 1825}, {1828, 1830}, {1832, 1834},
    // Columns and keys that cannot be so.
    {1059}, {1063}, {1067}, {1069, 1071}, {1073, 1075}, {1089, 1090}, {1097}, {1102, 1103}, {1110}, {1113},
    {1117}, {1121}, {1163, 1164}, {1166, 1167}, {1170, 1171}, {1214}, {1252, 1253}, {1280}, {1283}, {1291},
    {1294}, {1391}, {1425, 1427}, {1439}, {1464}, {1628, 1629}, {1687, 1688}, {1709}, {1795}, {1797, 1798},
    {1901}, {1903, 1907}, {1910}, {1967}, {1978}, {4029}, {4108}, {4110}, {4123}, {4125, 4126},
    // Views, triggers and events that cannot be so.
    {1350, 1353}, {1361, 1363}, {1435}, {1450}, {1462}, {1465}, {1542, 1543},
    // Partitions that cannot be so.
    {1479, 1495}, {1497, 1500}, {1502, 1506}, {1508, 1516}, {1519, 1520}, {1563, 1564}, {1566, 1567},
    {1652, 1660}, {1697}, {1731, 1734}, {1736}, {1740}, {1747},
    // The change is not possible with that ALGORITHM or LOCK.
    {1845, 1846},
    // The table's columns are not those of the rows.
    {1535}, {1677},
});
// clang-format on

bool is_among(std::uint32_t code, const auto& all) {
  return std::ranges::any_of(all, [&](const codes& some) { return code >= some.first && code <= some.last; });
}

/// A table cannot be created or renamed. Only the text has the engine's code, in each language before its
/// quoted words: a duplicate name, a wrong foreign key, or rows that one needs.
bool is_refused_for_a_foreign_key(std::uint32_t code, std::string_view text) {
  constexpr std::uint32_t cannot_create = 1005, cannot_rename = 1025;
  constexpr auto causes = std::to_array<std::string_view>({" 121 \"", " 150 \"", " 152 \""});
  const std::string_view up_to_words = text.substr(0, text.rfind(" \"") + 2);
  return (code == cannot_create || code == cannot_rename) &&
         std::ranges::any_of(causes, [&](std::string_view one) { return up_to_words.ends_with(one); });
}

}  // namespace

bool follows_from_data(std::uint32_t code, std::string_view text) {
  return says_not_there(code) || is_among(code, of_data) || is_refused_for_a_foreign_key(code, text);
}

bool says_not_there(std::uint32_t code) { return is_among(code, not_there); }

}  // namespace hauberk::wsrep
