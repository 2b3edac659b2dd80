package dev.fencing.sql.mybatis;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The normalised test expression of an {@code <if>} or {@code <when>}. Parts of a statement with equal tests are
 * included together. Parts with opposite tests, such as {@code a == null} and {@code a != null}, exclude each other.
 *
 * @param text the test without its negation, with normalised white space
 * @param negated whether the part is included if {@code text} is false
 */
record PartCondition(String text, boolean negated) {

    private static final Pattern NOT = Pattern.compile("(?:!|not )([\\w.]+)");
    private static final Pattern IS_NULL = Pattern.compile("([\\w.]+) ?== ?null");
    private static final Pattern IS_NOT_NULL = Pattern.compile("([\\w.]+) ?!= ?null");

    static PartCondition of(String test) {
        String plain = test.strip().replaceAll("\\s+", " ");
        Matcher not = NOT.matcher(plain);
        if (not.matches()) {
            return new PartCondition(not.group(1), true);
        }
        Matcher isNull = IS_NULL.matcher(plain);
        if (isNull.matches()) {
            return new PartCondition(isNull.group(1) + " != null", true);
        }
        Matcher isNotNull = IS_NOT_NULL.matcher(plain);
        return new PartCondition(isNotNull.matches() ? isNotNull.group(1) + " != null" : plain, false);
    }
}
