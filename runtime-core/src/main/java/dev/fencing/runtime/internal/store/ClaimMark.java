package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Identifies a claim in the advisory locks that its fenced transactions take. Other workers find the claim's database
 * sessions by these locks. {@code Sessions} adds the job table's schema and name to each lock, since two schemas can
 * have a job with the same id and epoch.
 *
 * <p>Workers of different releases must derive the same locks, so the hash in {@link #key} must not change.
 */
public record ClaimMark(JobSchema jobs, JobId job, long epoch) {

    public static ClaimMark of(JobSchema jobs, FencingToken token) {
        return new ClaimMark(jobs, token.jobId(), token.epoch());
    }

    /** Hashes the job's id to a 64-bit lock key. Each purpose, such as "job" or "epoch", gives a different key. */
    public long key(String purpose) {
        try {
            byte[] text = (purpose + ':' + job).getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256.", e);
        }
    }
}
