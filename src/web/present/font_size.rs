//! The font size of the caption: the largest in which all of it fits. Nothing is ever cut.

/// The sizes of the sentence and of its reason, in pixels of a page of 1920 by 1080; `fit-0` and so on in the style sheet.
pub const SIZES: [(u32, u32); 9] =
    [(108, 40), (76, 37), (64, 34), (54, 31), (46, 28), (40, 26), (34, 24), (29, 22), (24, 20)];

/// The width of the caption, in the same pixels.
const WIDTH: u32 = 1_260;
const HEIGHT: u32 = 222;

/// The number of lines that so many letters take, at the usual width of a letter.
fn lines(letters: usize, size: u32) -> u32 {
    let letters = u32::try_from(letters).unwrap_or(u32::MAX / 1_000).min(100_000);
    (letters * size * 47 / 100).div_ceil(WIDTH)
}

/// The place among the sizes of the largest in which a sentence and its reason fit, by their letters.
pub fn fit(sentence: usize, reason: usize) -> usize {
    let height = |(large, small): &(u32, u32)| {
        lines(sentence, *large) * large * 112 / 100 + lines(reason, *small) * small * 132 / 100 + 14
    };
    SIZES.iter().position(|sizes| height(sizes) <= HEIGHT).unwrap_or(SIZES.len() - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longer_words_are_smaller_and_the_shortest_are_largest() {
        let fits: Vec<usize> = (0..60).map(|tens| fit(tens * 10, tens * 10)).collect();
        assert_eq!(fits.first(), Some(&0));
        assert!(fits.is_sorted(), "{fits:?}");
        assert!(fits.last() > fits.first());
    }

    #[test]
    fn a_typical_caption_gets_the_second_largest_size() {
        let reason =
            "B's log (term 2, index 5) is at least as up to date as C's (2, 4). Raft §5.4.1";
        assert_eq!(SIZES[fit("C grants its vote to B.".len(), reason.len())], (76, 37));
    }

    #[test]
    fn a_caption_that_fits_no_size_gets_the_smallest() {
        assert_eq!(fit(5_000, 5_000), SIZES.len() - 1);
    }
}
