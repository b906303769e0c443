// Memory for payloads, in huge pages where the kernel has them: 512 times fewer page faults, and fewer misses
// of the TLB while a window of history is written and read. Any thread may call.
#pragma once

#include <cstddef>
#include <span>

namespace hauberk::base::pages {

/// The size of a slot. Fifteen fill a slab of 4 MiB.
inline constexpr std::size_t slot_bytes = 273 * 1024 - 64;

/// Slots are used again, whichever thread gave them back. A slab whose slots are all free goes back to the
/// system, unless it is one of eight that are kept. Throws `std::bad_alloc`.
[[nodiscard]] void* take_slot();
void give_slot(void* slot) noexcept;

/// From this size on, memory is worth huge pages of its own.
inline constexpr std::size_t large_bytes = 4U << 20U;
[[nodiscard]] void* take_large(std::size_t bytes);
void give_large(void* memory, std::size_t bytes) noexcept;

/// From this size on, that is a mapping of its own. Its stretches are counted from its start.
inline constexpr std::size_t mapped_bytes = 32U << 20U, stretch_bytes = 8U << 20U;
/// Whole stretches of such memory are read from that file from now on, which has the same bytes. Other
/// threads may read them meanwhile, and nobody may write them again.
void replace_by_file(std::span<const std::byte> stretches, int file) noexcept;

}  // namespace hauberk::base::pages
