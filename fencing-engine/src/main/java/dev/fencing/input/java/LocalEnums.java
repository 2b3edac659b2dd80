package dev.fencing.input.java;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * JavaParser's grammar has no local enums. This splits a file into two of the same length, one without them and one
 * with nothing else, so that both parse and every offset stays valid.
 */
record LocalEnums(String rest, String enums) {

    private static final Pattern TOKEN = Pattern.compile(
            "\"\"\"(?s:\\\\.|[^\\\\])*?\"\"\"|\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])++'|//.*|/\\*(?s:.)*?\\*/"
                    + "|(?<![.\\w])(?:class|interface|enum|record)(?=\\s+\\w)|[{};]");

    static LocalEnums split(String source) {
        char[] rest = source.toCharArray();
        char[] enums = source.replaceAll("[^\\r\\n\\x{10000}-\\x{10FFFF}]", " ")
                .replaceAll("\\S", "  ")
                .toCharArray();
        Deque<Boolean> inTypeBody = new ArrayDeque<>(List.of(true));
        boolean declaresType = false;
        int start = -1;
        int depth = 0;
        Matcher token = TOKEN.matcher(source);
        while (token.find() && !inTypeBody.isEmpty()) {
            switch (token.group()) {
                case "class", "interface", "record", "enum" -> {
                    declaresType = true;
                    if (start < 0 && token.group().equals("enum") && !inTypeBody.element()) {
                        start = token.start();
                        depth = inTypeBody.size();
                    }
                }
                case ";" -> declaresType = false;
                case "{" -> {
                    inTypeBody.push(declaresType);
                    declaresType = false;
                }
                case "}" -> {
                    inTypeBody.pop();
                    if (start >= 0 && inTypeBody.size() == depth) {
                        System.arraycopy(enums, start, rest, start, token.end() - start);
                        source.getChars(start, token.end(), enums, start);
                        start = -1;
                    }
                }
                default -> {}
            }
        }
        return new LocalEnums(new String(rest), new String(enums));
    }
}
