package dev.fencing.java.jobs.execution;

/** Whether a call passes the proxy of a bean, so that annotations such as {@code @Transactional} take effect. */
public enum ProxyPassage {
    ALWAYS,
    NEVER,
    UNKNOWN;

    static ProxyPassage provedIf(boolean hasEvidence) {
        return hasEvidence ? ALWAYS : UNKNOWN;
    }

    public boolean mayPass() {
        return this != NEVER;
    }

    public boolean mayBypass() {
        return this != ALWAYS;
    }

    public ProxyPassage join(ProxyPassage other) {
        return this == other ? this : UNKNOWN;
    }
}
