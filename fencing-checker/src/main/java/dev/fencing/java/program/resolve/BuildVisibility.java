package dev.fencing.code.resolve;

/** How much of a build an analysis sees. */
public enum View {
    /** javac sees no caller in a later module. */
    ONE_MODULE,
    WHOLE_BUILD;

    /** Sets the view of a program. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(View.class, "", () -> this);
    }

    public static View of(ProgramIndex module) {
        return module.shared(View.class, "", () -> ONE_MODULE);
    }
}
