package shop;

import dev.fencing.annotations.ClaimStatement;
import java.util.List;

interface Claims {
    @ClaimStatement
    List<Long> claim(long id);
}

interface Tokens {
    @ClaimStatement(externalArbiter = "a sequence")
    long next();
}
