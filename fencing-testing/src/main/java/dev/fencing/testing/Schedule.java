package dev.fencing.testing;

/** What happens while worker A is paused. */
enum Schedule {
    B_CLAIMS("another worker had claimed the job"),
    B_FINISHES("another worker had finished it"),
    CANCEL("it was cancelled"),
    EXPIRY_AND_CANCEL("it was cancelled with an expired lease");

    final String words;

    Schedule(String words) {
        this.words = words;
    }

    boolean cancels() {
        return this == CANCEL || this == EXPIRY_AND_CANCEL;
    }
}
