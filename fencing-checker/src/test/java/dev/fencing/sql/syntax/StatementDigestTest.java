package dev.fencing.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StatementDigestTest {

    /** Baselines store these hashes. */
    @Test
    void tokensOfAnyLengthAreHashedAsUtf16WithoutCarriageReturns() throws NoSuchAlgorithmException {
        for (int length = 0; length <= 1_500; length++) {
            String token = "aж\r\n".repeat(375).substring(0, length);
            String joined = token.replace("\r", "") + "\uFFFFend\uFFFF";
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(joined.getBytes(StandardCharsets.UTF_16BE));

            assertThat(StatementDigest.of(Stream.of(token, "end")).hash())
                    .isEqualTo(HexFormat.of().formatHex(hash, 0, 16));
        }
    }
}
