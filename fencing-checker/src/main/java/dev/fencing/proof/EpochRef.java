package dev.fencing.proof;

import dev.fencing.proof.fence.Verdict.TokenUse;
import dev.fencing.sql.Token;
import java.util.List;

/**
 * A value that may be the claim's epoch.
 *
 * @param key equal for two references to the same epoch
 * @param tokens its occurrences in the SQL
 */
public record EpochRef(String key, List<Token> tokens) {

    public EpochRef {
        tokens = List.copyOf(tokens);
    }

    public List<TokenUse> uses(TokenUse.Role role) {
        return tokens.stream().map(token -> new TokenUse(token, role)).toList();
    }
}
