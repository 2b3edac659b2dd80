package dev.fencing.runtime.boot;

import dev.fencing.runtime.internal.jdbc.Failures;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keeps a URL, which may contain a password, out of the failure of a pool that cannot connect. */
final class QuotedUrls {

    /** A URL has no certain end, so the rest of the message goes too. */
    private static final Pattern URL = Pattern.compile("(?s)(jdbc:[\\w-]++:).+");

    /** A driver that misreads {@code user:password@host} quotes only that. MySQL's {@code 'user'@'host'} stays. */
    private static final Pattern LOGIN = Pattern.compile("(?<!\\S)\\S*[^'\\s]@\\S*+");

    private QuotedUrls() {}

    /** Returns a failure to show in place of this one, if a message of it or of its causes quotes a URL. */
    static Optional<RuntimeException> hide(Exception failure) {
        List<Throwable> causes = Failures.causes(failure);
        boolean isOfDriver = causes.stream().anyMatch(SQLException.class::isInstance);
        List<String> messages = causes.stream().map(Throwable::toString).toList();
        List<String> shown = messages.stream()
                .map(message -> URL.matcher(message).replaceFirst("$1***"))
                .map(message -> isOfDriver ? LOGIN.matcher(message).replaceAll("***") : message)
                .toList();
        return shown.equals(messages)
                ? Optional.empty()
                : Optional.of(new IllegalStateException(String.join("\nCaused by: ", shown)));
    }
}
