package dev.fencing.runtime;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Names a claim in the advisory locks by which other workers find its sessions. The dialect adds the identity of the
 * job table as the server resolves it, since two schemas can have a job with the same id and epoch.
 *
 * <p>Workers of different releases must derive the same locks, so the digest must not change.
 */
record ClaimMark(JobTable jobs, JobId job, long epoch) {

    static ClaimMark of(JobTable jobs, FencingToken token) {
        return new ClaimMark(jobs, token.jobId(), token.epoch());
    }

    /** Returns 64 bits of a digest of the job's id, unrelated to those for another purpose. */
    long key(String purpose) {
        try {
            byte[] text = (purpose + ':' + job).getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256.", e);
        }
    }
}
