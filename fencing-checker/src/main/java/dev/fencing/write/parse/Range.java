package dev.fencing.write.parse;

/** Tokens from one index up to another. */
record Range(int from, int to) {}
