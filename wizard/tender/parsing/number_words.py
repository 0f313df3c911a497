"""Small numbers as buyers write them out, in English and German."""

from __future__ import annotations

from typing import Final

NUMBER_WORDS: Final = {
    word: number
    for words in ("two three four five six seven eight nine ten", "zwei drei vier fünf sechs sieben acht neun zehn")
    for number, word in enumerate(words.split(), start=2)
}
