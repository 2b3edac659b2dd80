package dev.fencing.sql.tables;

import java.util.Locale;

/** A physical naming strategy of Hibernate. It applies to the names in annotations as well as to class names. */
public enum NamingStrategy {
    /**
     * The default of Spring Boot 3: {@code UserWallet} is {@code user_wallet}, and {@code SMSCredit} is
     * {@code smscredit}.
     */
    SNAKE_CASE_6,
    /** The default of Spring Boot 4, with Hibernate 7: a digit may end a word, and a quoted name is left alone. */
    SNAKE_CASE_7,
    /** Hibernate's own default. */
    AS_WRITTEN;

    public Identifier apply(Identifier name) {
        if (this == AS_WRITTEN || (this == SNAKE_CASE_7 && name.quoted())) {
            return name;
        }
        String text = name.text().replace('.', '_');
        StringBuilder snake = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            boolean startsWord = i > 0
                    && i + 1 < text.length()
                    && Character.isUpperCase(text.charAt(i))
                    && isInsideWord(text.charAt(i - 1))
                    && isInsideWord(text.charAt(i + 1));
            snake.append(startsWord ? "_" : "").append(text.charAt(i));
        }
        return new Identifier(snake.toString().toLowerCase(Locale.ROOT), name.quoted());
    }

    private boolean isInsideWord(char c) {
        return Character.isLowerCase(c) || (this == SNAKE_CASE_7 && Character.isDigit(c));
    }
}
