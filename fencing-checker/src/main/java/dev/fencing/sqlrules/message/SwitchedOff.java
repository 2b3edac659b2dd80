package dev.fencing.sqlrules.message;

/** Says what an exemption switches off, where it is the only fix. The rules' pages describe the other exemptions. */
public final class SwitchedOff {

    /** For an allowance, a suppression or a baseline entry on code that a job may reach. */
    public static final String EVERY_CALLER =
            "This exemption also applies to any job that runs this code, even one without a lease.";

    private SwitchedOff() {}

    /** Returns a fix that ends by offering an allowance or a baseline entry, with what that switches off. */
    public static String after(String offer) {
        return offer + "\n" + EVERY_CALLER;
    }
}
