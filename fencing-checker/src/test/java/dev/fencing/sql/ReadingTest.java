package dev.fencing.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadingTest {

    /** A question that it inherits would get the answer of standard SQL, whatever the database. */
    @Test
    void itAnswersEveryQuestionOfADialect() {
        assertThat(Stream.of(Reading.class.getMethods())
                        .filter(method -> method.getDeclaringClass().equals(Dialect.class))
                        .map(Method::getName))
                .isEmpty();
    }
}
