package shop;

import jakarta.persistence.*;
import java.util.*;
import java.util.function.Consumer;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

@Entity
class Item {
    @Id long id;
    String name;
    @JdbcTypeCode(SqlTypes.JSON) List<String> tags;
    @ElementCollection List<String> notes;

    List<String> tags() {
        if (tags == null) tags = new ArrayList<>();
        return tags;
    }

    List<String> notes() {
        if (notes == null) notes = new ArrayList<>();
        return notes;
    }
}

@Transactional
class Nightly {
    EntityManager entities;

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void fillsAColumn() {
        System.out.println(entities.find(Item.class, 1L).tags().size());
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void readsAnAssociation() {
        System.out.println(entities.find(Item.class, 1L).notes().size());
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void changesThroughAMap() {
        Map<String, Consumer<Item>> actions = new HashMap<>();
        actions.put("a", item -> item.name = "sold out");
        actions.get("a").accept(entities.find(Item.class, 1L));
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void changesThroughAList() {
        List<Consumer<Item>> actions = new ArrayList<>();
        actions.add(item -> item.name = "sold out");
        actions.get(0).accept(entities.find(Item.class, 1L));
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void readsThroughAList() {
        List<Consumer<Item>> actions = new ArrayList<>();
        actions.add(item -> System.out.println(item.name));
        actions.get(0).accept(entities.find(Item.class, 1L));
    }
}
