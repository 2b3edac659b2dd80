package dev.fencing.code.execution;

/** Whether a call passes the proxy of a bean, so that annotations such as {@code @Transactional} take effect. */
public enum Passage {
    ALWAYS,
    NEVER,
    UNKNOWN;

    static Passage provedIf(boolean hasEvidence) {
        return hasEvidence ? ALWAYS : UNKNOWN;
    }

    public boolean mayPass() {
        return this != NEVER;
    }

    public boolean mayBypass() {
        return this != ALWAYS;
    }

    public Passage join(Passage other) {
        return this == other ? this : UNKNOWN;
    }
}
