package dev.fencing.database.run;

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

    /** A property, with either separator or in braces; {@code //user:password@}; Oracle's {@code user/password@}. */
    private static final List<Pattern> IN_URL = Stream.of(
                    KEY + "([^&]+)", KEY + "\\{(.+)}", "//[^/:]*:([^=]+|[^/]+)@", ":[^/:]+/(.+)@")
            .map(Pattern::compile)
            .toList();

    private Secrets() {}

    static String redact(String message, String url, Optional<String> password) {
        List<String> secrets = new ArrayList<>();
        password.ifPresent(secrets::add);
        for (Pattern pattern : IN_URL) {
            pattern.matcher(url).results().map(match -> match.group(1)).forEach(secret -> {
                secrets.add(secret);
                secrets.add(decoded(secret));
                // A driver that misreads the URL quotes only the part up to some delimiter.
                secrets.addAll(List.of(secret.split("[:/@?&;,#()]", -1)));
            });
        }
        String any = Stream.concat(Stream.of(url), secrets.stream())
                .filter(secret -> !secret.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile(any, Pattern.CASE_INSENSITIVE)
                .matcher(message)
                .replaceAll(match -> match.group().equals(url) ? "<fencing.url>" : "***");
    }

    private static String decoded(String secret) {
        try {
            return URLDecoder.decode(secret, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return secret;
        }
    }
}
