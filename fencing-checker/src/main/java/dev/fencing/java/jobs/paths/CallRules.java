package dev.fencing.java.jobs.paths;

import dev.fencing.java.program.resolve.NameIndex.Mention;

/** The rules for a write of an entity, which generic code leaves to the call that tells the entity. */
public interface CallRules {
    /** Whether a call leaves them to the callers of its own member in turn. */
    boolean leavesToCallers(Mention call, OpenType type);

    /** Whether a call breaks them, whatever path leads to it. {@code reach} is the write as the callee sees it. */
    boolean rejects(Mention call, Reach reach);
}
