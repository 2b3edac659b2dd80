package dev.fencing.java.flow.results;

/** Why the result of a write counts as untested. Earlier constants explain more. */
public enum Mistake {
    FLAG("is the same for an applied and a rejected write", "Call executeUpdate(), and stop the job if it returns 0."),
    LENGTH(
            "is only measured, and a batch has as many counts when its writes are rejected",
            "Test each count, and stop the job if one is 0."),
    ONE_ELEMENT("is tested for only one write of the batch", "Test each count, and stop the job if one is 0."),
    SAME_FOR_BOTH(
            "is compared in a way that gives the same answer for an applied and a rejected write",
            "Stop the job if it is 0 or false."),
    COMBINED(
            "is combined with other results, so that one applied write hides a rejected one",
            "Test each result by itself."),
    INVERTED("is tested so that only an applied write fails", "Also stop the job if no row was written."),
    ASSERTED("is tested only by an assert, which is usually disabled", "Replace the assert with an if that throws."),
    SOME_PATHS("is tested on only some paths", "Test it directly after the write, before any other condition."),
    OVERWRITTEN("is overwritten before it is tested", "Test it before the next assignment."),
    LOGGED("is only logged", "Also stop the job if no row was written."),
    UNUSED("is never tested", "Stop the job if no row was written.");

    private final String description;
    private final String fix;

    Mistake(String description, String fix) {
        this.description = description;
        this.fix = fix;
    }

    /** Returns the predicate of a sentence about the result. */
    public String description() {
        return description;
    }

    public String fix() {
        return fix;
    }
}
