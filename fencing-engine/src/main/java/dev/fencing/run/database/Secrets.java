package dev.fencing.run.database;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes credentials from a JDBC driver's messages, which may quote all or part of the URL. */
final class Secrets {

    private static final String KEY = "(?i)(?:password\\d?|pwd|secret|token)\\s*=\\s*";

    /**
     * A property in a query, which ends at the next one; a property in another form, whose end only the driver knows;
     * {@code //user:password@}, in which the password is no port; Oracle's {@code user/password@}.
     */
    private static final List<Pattern> IN_URL = Stream.of(
                    KEY + "([^&]+)",
                    KEY + "\\{(.+)}",
                    "^[^?]*?[;(,]\\s*" + KEY + "(.+)",
                    "//[^/:]*:([^=]+|[^/]+)@",
                    "//[^/:]*:(?!\\d+[/,])(.+)@",
                    ":[^/:]+/(.+)@")
            .map(pattern -> Pattern.compile(pattern, Pattern.DOTALL))
            .toList();

    private Secrets() {}

    static String redact(String message, String url, Optional<String> password) {
        List<String> secrets = new ArrayList<>();
        password.ifPresent(secrets::add);
        for (Pattern pattern : IN_URL) {
            pattern.matcher(url).results().map(match -> match.group(1)).forEach(secret -> {
                secrets.add(secret);
                secrets.add(decoded(secret));
                // A driver that misreads the URL quotes only the part up to some delimiter, and H2 escapes characters.
                secrets.addAll(List.of(secret.split("\\P{Alnum}+", -1)));
            });
        }
        String any = Stream.concat(Stream.of(url), secrets.stream())
                .filter(secret -> !secret.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Secrets::pattern)
                .collect(Collectors.joining("|"));
        return Pattern.compile(any, Pattern.CASE_INSENSITIVE)
                .matcher(message)
                .replaceAll(match -> match.group().equals(url) ? "<fencing.url>" : "***");
    }

    /** Hiding a short part inside other words would garble the message, and so give that part away. */
    private static String pattern(String secret) {
        return secret.length() < 4
                ? "(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})"
                : Pattern.quote(secret);
    }

    private static String decoded(String secret) {
        try {
            return URLDecoder.decode(secret, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return secret;
        }
    }
}
