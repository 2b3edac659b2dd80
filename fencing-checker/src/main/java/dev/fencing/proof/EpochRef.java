package dev.fencing.proof;

import dev.fencing.proof.fence.Verdict.TokenUse;
import dev.fencing.sql.Token;
import java.util.List;

/**
 * A value that can be the claim's token.
 *
 * @param key two values with the same key are the same token
 * @param tokens where it stands in the text
 */
public record EpochRef(String key, List<Token> tokens) {

    public EpochRef {
        tokens = List.copyOf(tokens);
    }

    public List<TokenUse> uses(TokenUse.Role role) {
        return tokens.stream().map(token -> new TokenUse(token, role)).toList();
    }
}
