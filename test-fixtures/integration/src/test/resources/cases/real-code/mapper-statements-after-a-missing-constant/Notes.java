package example;

import static org.example.extras.Tags.OPEN;
import static org.example.extras.Tags.OTHER;

import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;

interface Notes {
    // expect: UnverifiableSql
    @Select(OPEN + "SELECT body FROM note")
    String body();

    // expect: none
    @Select(OPEN + "SELECT title FROM note")
    String title();

    // expect: UnverifiableSql
    @Select(OTHER + "SELECT id FROM note")
    long id();

    // expect: UnverifiableSql
    @Update(OPEN + "inventory SET quantity = 0")
    int fragment();

    // expect: UnfencedWrite
    @Update(OPEN + "UPDATE inventory SET quantity = 0")
    int reset();
}
