package dev.fencing.sql.proof;

import dev.fencing.sql.Token;
import java.util.List;

/**
 * A SQL value that may hold the claim's epoch, such as the parameter {@code :epoch}.
 *
 * @param key identifies the value: two references with the same key hold the same epoch
 * @param tokens the places where the value occurs in the SQL
 */
public record EpochRef(String key, List<Token> tokens) {

    public EpochRef {
        tokens = List.copyOf(tokens);
    }

    public List<EpochUse> uses(EpochUse.Role role) {
        return tokens.stream().map(token -> new EpochUse(token, role)).toList();
    }
}
