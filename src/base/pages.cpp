// Slabs and their slots. Nothing locks, so a process may fork at any moment.
#include "base/pages.hpp"

#include <sys/mman.h>

#include <array>
#include <atomic>
#include <bit>
#include <cstdint>
#include <new>

namespace hauberk::base::pages {
namespace {

constexpr std::size_t huge_bytes = 2U << 20U, slab_bytes = 2 * huge_bytes;
constexpr std::size_t slabs_kept = 8;
// A sanitizer would not see who comes too late to memory that is used again.
#if defined(HAUBERK_SANITIZED)
constexpr std::size_t slabs_max = 0;
#else
constexpr std::size_t slabs_max = 4096;  // beyond 16 GiB slots come from `new`
#endif

/// Lies in front of each slot.
struct alignas(64) label {
  std::size_t slab = slabs_max;  ///< `slabs_max`: it is in none
  unsigned slot = 0;
};
constexpr std::size_t stride = sizeof(label) + slot_bytes;
constexpr unsigned slots = slab_bytes / stride;

// The state of a slab: a bit for each free slot, and one for the slab itself. Whoever sets `taken` alone has
// all slots, and may map or unmap the slab.
constexpr std::uint16_t absent = 0, all_slots = (1U << slots) - 1, taken = 1U << slots;
static_assert(slots == 15);

constinit std::array<std::atomic<std::uint16_t>, slabs_max> states{};
constinit std::array<std::byte*, slabs_max> slabs{};
constinit std::atomic<std::size_t> slabs_seen{0};  // none from here on was ever used

/// Null when the system has no more.
std::byte* map_slab(bool is_huge) {
  void* const memory =
      ::mmap(nullptr, slab_bytes + huge_bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) return nullptr;
  const std::size_t before =
      (huge_bytes - reinterpret_cast<std::uintptr_t>(memory) % huge_bytes) % huge_bytes;
  std::byte* const slab = static_cast<std::byte*>(memory) + before;
  if (before != 0) (void)::munmap(memory, before);
  (void)::munmap(slab + slab_bytes, huge_bytes - before);
  if (is_huge) (void)::madvise(slab, slab_bytes, MADV_HUGEPAGE);
  return slab;
}

label* label_of(std::size_t slab, unsigned slot) {
  return ::new (slabs[slab] + slot * stride) label{slab, slot};
}

// The first free one, so that the last slabs run empty when less is needed.
label* free_slot() {
  for (std::size_t slab = 0, end = slabs_seen.load(); slab < end; ++slab) {
    for (std::uint16_t state = states[slab].load(); (state & all_slots) != 0;) {
      const auto slot = static_cast<unsigned>(std::countr_zero(state));
      if (states[slab].compare_exchange_weak(state, static_cast<std::uint16_t>(state & ~(1U << slot))))
        return label_of(slab, slot);
    }
  }
  return nullptr;
}

label* slot_of_new_slab() {
  for (std::size_t slab = 0; slab != slabs_max; ++slab) {
    std::uint16_t state = states[slab].load();
    if (state != absent || !states[slab].compare_exchange_strong(state, taken)) continue;
    slabs[slab] = map_slab(slab != 0);  // a node with little to do touches a few pages of the first
    if (slabs[slab] == nullptr) {
      states[slab].store(absent);
      return nullptr;
    }
    for (std::size_t seen = slabs_seen.load(); seen <= slab;)
      slabs_seen.compare_exchange_weak(seen, slab + 1);
    states[slab].store(taken | (all_slots - 1U));
    return label_of(slab, 0);
  }
  return nullptr;
}

void unmap_spare_slabs() {
  for (std::size_t slab = 0, spare = 0, end = slabs_seen.load(); slab < end; ++slab) {
    std::uint16_t state = states[slab].load();
    if (state != (taken | all_slots) || ++spare <= slabs_kept) continue;
    if (!states[slab].compare_exchange_strong(state, taken)) continue;
    (void)::munmap(slabs[slab], slab_bytes);
    states[slab].store(absent);
  }
}

}  // namespace

void* take_slot() {
  label* made = free_slot();
  if (made == nullptr) made = slot_of_new_slab();
  if (made == nullptr) made = ::new (::operator new(stride, std::align_val_t(alignof(label)))) label;
  return made + 1;
}

void give_slot(void* slot) noexcept {
  label* const its = static_cast<label*>(slot) - 1;
  if (its->slab == slabs_max) return ::operator delete(its, std::align_val_t(alignof(label)));
  const auto bit = static_cast<std::uint16_t>(1U << its->slot);
  if ((states[its->slab].fetch_or(bit) | bit) == (taken | all_slots)) unmap_spare_slabs();
}

void* take_large(std::size_t bytes) {
  void* const memory = bytes < mapped_bytes ? ::operator new(bytes, std::align_val_t(huge_bytes))
                                            : ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE,
                                                     MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) throw std::bad_alloc();
  (void)::madvise(memory, bytes, MADV_HUGEPAGE);
  return memory;
}

void give_large(void* memory, std::size_t bytes) noexcept {
  if (bytes < mapped_bytes) return ::operator delete(memory, std::align_val_t(huge_bytes));
  (void)::munmap(memory, bytes);
}

// A fixed `mmap` that the file system refuses would leave a hole. So the file is mapped elsewhere first.
void replace_by_file(std::span<const std::byte> stretches, int file) noexcept {
  const std::size_t bytes = stretches.size();
  void* const mapped = ::mmap(nullptr, bytes, PROT_READ, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) return;
  if (::mremap(mapped, bytes, bytes, MREMAP_MAYMOVE | MREMAP_FIXED, stretches.data()) == MAP_FAILED)
    (void)::munmap(mapped, bytes);
}

}  // namespace hauberk::base::pages
