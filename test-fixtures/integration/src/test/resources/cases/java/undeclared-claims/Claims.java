package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import org.springframework.jdbc.core.JdbcTemplate;

@FencedTable("crate")
class Claims {
    JdbcTemplate jdbc;

    // expect: IneffectiveDeclaration
    @ClaimStatement
    long inPlace(String id) {
        return jdbc.queryForObject("INSERT INTO delivery (id, epoch) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET epoch = 1 RETURNING epoch", Long.class, id);
    }

    @ClaimStatement(externalArbiter = "a trigger")
    long external(String id) {
        return jdbc.queryForObject("INSERT INTO delivery (id, epoch) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET epoch = 1 RETURNING epoch", Long.class, id);
    }

    // expect: IneffectiveDeclaration
    @ClaimStatement
    long inHelper(String id) {
        return helper(id);
    }

    @ClaimStatement
    long delegating(String id) {
        return inPlace(id);
    }

    long helper(String id) {
        return jdbc.queryForObject("INSERT INTO delivery (id, epoch) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET epoch = 1 RETURNING epoch", Long.class, id);
    }
}
