//! An allocator that counts the bytes in use.

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicUsize, Ordering};

struct Counting;

static HELD: AtomicUsize = AtomicUsize::new(0);
static PEAK: AtomicUsize = AtomicUsize::new(0);

/// The benchmarks have one thread, so they can avoid atomic updates, whose cost would be measured with the rest.
fn count(more: usize, less: usize) {
    let held = held().wrapping_add(more).wrapping_sub(less);
    HELD.store(held, Ordering::Relaxed);
    PEAK.store(held.max(PEAK.load(Ordering::Relaxed)), Ordering::Relaxed);
}

// SAFETY: every call is passed to the system's allocator unchanged.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(layout.size(), 0);
        unsafe { System.alloc(layout) }
    }
    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        count(0, layout.size());
        unsafe { System.dealloc(pointer, layout) }
    }
    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        count(size, layout.size());
        unsafe { System.realloc(pointer, layout, size) }
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

/// The bytes that are in use now.
pub fn held() -> usize {
    HELD.load(Ordering::Relaxed)
}

/// The most bytes that a job has in use at any one time.
pub fn peak_of(job: impl FnOnce()) -> usize {
    let before = held();
    PEAK.store(before, Ordering::Relaxed);
    job();
    PEAK.load(Ordering::Relaxed) - before
}
