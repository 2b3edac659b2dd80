package dev.fencing.database.guards.check;

import dev.fencing.sql.Tokens;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the session settings that guards read, through the statements of one migration or script. */
final class SessionMarks {

    /** The words by which a text that sets a mark can be found, besides {@code fencing}. */
    static final List<String> WORDS = List.of("fencing_non_job", "fencing_epoch", "session_replication_role");

    private static final Pattern ASSIGNMENT = Pattern.compile("(?is)/\\*.*?\\*/|--[^\\n]*+"
            + "|Fenced out:[^\\n]*+" // a guard's message, which quotes such a statement
            + "|set_config\\s*+\\(\\s*+'(?<function>fencing\\.\\w++|session_replication_role)'\\s*+,"
            + "\\s*+(?<argument>[^,]{1,200}+),\\s*+(?<local>\\w++)"
            + "|\\b(?:RESET|SET(?:\\s++SESSION|\\s++(?<setLocal>LOCAL))?)\\s++"
            + "\"?(?<setting>fencing\\.\\w++|session_replication_role)\"?(?:\\s*+(?:=|TO\\b)\\s*+(?<value>[^\\s;]++))?"
            + "|(?:\\bSET|,)\\s*+(?<variable>@fencing_\\w++)\\s*+:?=\\s*+(?<assigned>[^\\s;,]++)");

    private static final Pattern BEGINS =
            Pattern.compile("(?i)(?:BEGIN(?:\\s++(?:WORK|TRANSACTION|ISOLATION)\\b.*)?|START\\s++TRANSACTION.*);?");
    private static final Pattern ENDS = Pattern.compile("(?i)(?:COMMIT|ROLLBACK|END)(?:\\s++(?:WORK|TRANSACTION))?;?");
    private static final int LONGEST_CONTROL_STATEMENT = 100;

    private final Map<String, String> ofSession = new HashMap<>();
    private final Map<String, String> ofTransaction = new HashMap<>();
    private final boolean autoCommit;
    private boolean inTransaction;

    /** @param inTransaction whether the tool that runs the statements opens a transaction for them */
    SessionMarks(boolean inTransaction) {
        this.autoCommit = !inTransaction;
        this.inTransaction = inTransaction;
    }

    /** Applies the assignments between two offsets of a statement. */
    void read(Tokens statement, int from, int to) {
        Matcher found = ASSIGNMENT.matcher(statement.text().text()).region(from, to);
        while (found.find()) {
            if (found.group("function") != null) {
                set(found.group("function"), found.group("argument"), "true".equalsIgnoreCase(found.group("local")));
            } else if (found.group("setting") != null) {
                String value = found.group("value");
                set(found.group("setting"), value == null ? "" : value, found.group("setLocal") != null);
            } else if (found.group("variable") != null) {
                set(found.group("variable"), found.group("assigned"), false);
            }
        }
    }

    /** Ends a statement. Outside a transaction, a local setting ends with it. */
    void end(Tokens statement) {
        String text = statement.end() - statement.start() > LONGEST_CONTROL_STATEMENT ? "" : statement.asWritten();
        boolean ends = ENDS.matcher(text).matches();
        inTransaction =
                ends ? !autoCommit : inTransaction || BEGINS.matcher(text).matches();
        if (ends || !inTransaction) {
            ofTransaction.clear();
        }
    }

    boolean isNonJobWriter(boolean postgreSql) {
        return postgreSql
                ? value("fencing.non_job").equals("on")
                : value("@fencing_non_job").matches("1|true");
    }

    boolean presentsEpoch(boolean postgreSql) {
        return !value(postgreSql ? "fencing.epoch" : "@fencing_epoch").matches("|null|default");
    }

    /** Whether PostgreSQL fires no ordinary trigger in this session. */
    boolean skipsTriggers() {
        return value("session_replication_role").equals("replica");
    }

    private void set(String name, String value, boolean local) {
        String key = name.toLowerCase(Locale.ROOT);
        ofTransaction.remove(key);
        (local ? ofTransaction : ofSession)
                .put(key, value.strip().replace("'", "").toLowerCase(Locale.ROOT));
    }

    private String value(String name) {
        return ofTransaction.getOrDefault(name, ofSession.getOrDefault(name, ""));
    }
}
