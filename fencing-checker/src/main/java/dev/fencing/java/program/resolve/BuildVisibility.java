package dev.fencing.java.program.resolve;

/** How much of a build an analysis sees. */
public enum BuildVisibility {
    /** javac sees no caller in a later module. */
    ONE_MODULE,
    WHOLE_BUILD;

    /** Sets the view of a program. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(BuildVisibility.class, "", () -> this);
    }

    public static BuildVisibility of(ProgramIndex module) {
        return module.shared(BuildVisibility.class, "", () -> ONE_MODULE);
    }
}
