package dev.fencing.java.libraries;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** A regular expression for the names of types or methods. It remembers its answers, because every expression asks. */
final class NamePattern {

    /** A build's daemon may check any number of projects. */
    private static final int MAX_ANSWERS = 20_000;

    private final Pattern pattern;
    private final Map<String, Boolean> answers = new ConcurrentHashMap<>();

    NamePattern(String regex) {
        this.pattern = Pattern.compile(regex);
    }

    boolean matches(String name) {
        Boolean answer = answers.get(name);
        if (answer == null) {
            if (answers.size() >= MAX_ANSWERS) {
                answers.clear();
            }
            answer = pattern.matcher(name).matches();
            answers.put(name, answer);
        }
        return answer;
    }
}
