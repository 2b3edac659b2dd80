package dev.fencing.runtime.boot;

import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.internal.startup.StartupProblem;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The application properties that docs/spring.md describes. The prefix {@code fencing.runtime} keeps them apart from
 * the Maven plugin's {@code fencing.*} system properties.
 */
@ConfigurationProperties(prefix = "fencing.runtime", ignoreUnknownFields = false)
record FencingProperties(
        boolean enabled,
        @DefaultValue("fencing_lease") String leaseTable,
        @DefaultValue("false") boolean createLeaseTable,
        @DefaultValue("30s") Duration lease,
        @Nullable Duration maxRunTime,
        @DefaultValue("true") boolean sessionTermination,
        @DefaultValue("false") boolean refuseBackgroundWrites,
        @Nullable String renewalUrl,
        @Nullable String renewalUsername,
        @Nullable String renewalPassword,
        @Nullable String worker,
        @Nullable String sharedCounter,
        @DefaultValue List<String> epochTables,
        @DefaultValue Set<String> ignoredFindings) {

    FencingProperties {
        // These properties are bound only while the runtime is on, so that is what Actuator is to show.
        enabled = true;
        if (lease.toMillis() < 1) {
            throw new IllegalArgumentException("fencing.runtime.lease must be at least 1ms, but is " + lease + ".");
        }
        if (maxRunTime != null && maxRunTime.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "fencing.runtime.max-run-time must be at least 1ms, but is " + maxRunTime + ".");
        }
        List<String> known = Arrays.stream(StartupProblem.class.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .toList();
        if (!known.containsAll(ignoredFindings)) {
            throw new IllegalArgumentException("fencing.runtime.ignored-findings has an unknown name in "
                    + ignoredFindings + ". Choose from " + known + ".");
        }
    }

    /** Leaves out the password and the URL, which may contain one. */
    @Override
    public String toString() {
        return "FencingProperties[leaseTable=" + leaseTable + ", lease=" + lease + "]";
    }

    JobTable table(String name) {
        JobTable.Builder table = JobTable.newBuilder(name);
        return (sharedCounter == null ? table : table.sharedCounter(sharedCounter)).build();
    }

    String workerName() {
        // Containers all have the same process id. The host name of a pod has at most 63 characters.
        return worker != null
                ? worker
                : "pid-%s@%.63s".formatted(ProcessHandle.current().pid(), host());
    }

    /** Prefers the environment, because the other way asks the name service, which can take seconds. */
    private static String host() {
        for (String variable : List.of("HOSTNAME", "COMPUTERNAME")) {
            String name = System.getenv(variable);
            if (name != null && !name.isBlank()) {
                return name;
            }
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "unknown";
        }
    }

    List<FencedRows> rows() {
        return epochTables.stream()
                .map(entry -> entry.split(":", 2))
                .map(parts -> parts.length == 1
                        ? FencedRows.of(parts[0])
                        : FencedRows.of(parts[0]).epochColumn(parts[1]))
                .toList();
    }
}
