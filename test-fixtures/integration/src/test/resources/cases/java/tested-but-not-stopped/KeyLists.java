package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.util.*;
import java.util.stream.*;
import org.springframework.jdbc.core.JdbcTemplate;

class KeyLists {
    Items items;
    JdbcTemplate jdbc;

    // expect: PartlyRejectedWrite
    @FencedWrite("inventory")
    void twoKeys(@FencingEpoch long epoch, String first, String second) {
        int count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku IN (?, ?) AND writer_epoch < ?", epoch, first, second, epoch);
        if (count == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    @FencedWrite("inventory")
    void array(@FencingEpoch long epoch, java.sql.Array skus) {
        int count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE ((sku = ANY (?)) AND (writer_epoch < ?))", epoch, skus, epoch);
        if (count < 1) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    @FencedWrite("inventory")
    void expectsBoth(@FencingEpoch long epoch, String first, String second) {
        int count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku IN (?, ?) AND writer_epoch < ?", epoch, first, second, epoch);
        if (count != 2) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    @FencedWrite("inventory")
    void oneKey(@FencingEpoch long epoch, String first, String second) {
        int count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, first, epoch);
        if (count == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    @FencedWrite("inventory")
    void oneRowInSomeStates(@FencingEpoch long epoch, String first, String second) {
        int count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku = ? AND state IN (?, ?) AND writer_epoch < ?", epoch, first, "new", second, epoch);
        if (count == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    @FencedWrite("inventory")
    void excludes(@FencingEpoch long epoch, String first, String second) {
        int count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku NOT IN (?, ?) AND writer_epoch < ?", epoch, first, second, epoch);
        if (count == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void inRepository(FencingToken token, Set<String> skus) {
        if (items.clear(skus, token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    boolean anyWritten(FencingToken token, Set<String> skus) {
        return items.clear(skus, token.epoch()) > 0;
    }

    // expect: none
    int leavesItToTheCaller(FencingToken token, Set<String> skus) {
        return items.clear(skus, token.epoch());
    }

    // expect: PartlyRejectedWrite
    void caller(FencingToken token, Set<String> skus) {
        requireSome(leavesItToTheCaller(token, skus));
    }

    private static void requireSome(int count) {
        if (count == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    void expectsAll(FencingToken token, Set<String> skus) {
        if (items.clear(skus, token.epoch()) < skus.size()) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    void tellsNoneFromSome(FencingToken token, Set<String> skus) {
        int count = items.clear(skus, token.epoch());
        if (count == 0) {
            throw new IllegalStateException("fenced out");
        }
        if (count != skus.size()) {
            throw new IllegalStateException("partly fenced out");
        }
    }

    // expect: none
    @FencedWrite("inventory")
    void untilNothingIsLeft(@FencingEpoch long epoch, java.sql.Array warehouses) {
        while (jdbc.update("DELETE FROM inventory WHERE warehouse = ANY (?) AND writer_epoch < ? LIMIT 100", warehouses, epoch) > 0) {
            System.out.println("deleted a batch");
        }
    }

    // expect: none
    void aListOfOne(FencingToken token, String sku) {
        if (items.clear(Set.of(sku), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    void aVariableWithOne(FencingToken token, String sku) {
        Set<String> skus = Set.of(sku);
        if (items.clear(skus, token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    void aSingleton(FencingToken token, String sku) {
        if (items.clear(Collections.singleton(sku), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void aVariableWithAnArray(FencingToken token, String[] all) {
        Set<String> skus = Set.of(all);
        if (items.clear(skus, token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void anOptionalSet(FencingToken token, Set<String> all) {
        Optional<Set<String>> skus = Optional.ofNullable(all);
        if (items.clear(skus.orElseThrow(), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void aVariableWithTwo(FencingToken token, String sku, String other) {
        Set<String> skus = Set.of(sku, other);
        if (items.clear(skus, token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void aVariableThatIsReplaced(FencingToken token, String sku, Set<String> variants) {
        Set<String> skus = Set.of(sku);
        if (!variants.isEmpty()) {
            skus = variants;
        }
        if (items.clear(skus, token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void anArray(FencingToken token, String[] all) {
        if (items.clear(Set.of(all), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void theKeysOfOneGroup(FencingToken token, String skus) {
        if (items.clear(Group.of(skus).skus(), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    void aStreamOfOne(FencingToken token, String sku) {
        if (items.clear(Stream.of(sku).collect(Collectors.toSet()), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void twoKeysBesideASingleton(FencingToken token, String first, String second) {
        if (items.clearBoth(first, second, Collections.singleton(3), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: none
    void oneBinaryKey(FencingToken token, byte[] id) {
        if (items.clearBinary(List.of(id), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    // expect: PartlyRejectedWrite
    void anArrayOfBinaryKeys(FencingToken token, byte[][] ids) {
        if (items.clearBinary(List.of(ids), token.epoch()) == 0) {
            throw new IllegalStateException("fenced out");
        }
    }

    record Group(Set<String> skus) {
        static Group of(String skus) {
            return new Group(Set.of(skus.split(",")));
        }
    }
}
