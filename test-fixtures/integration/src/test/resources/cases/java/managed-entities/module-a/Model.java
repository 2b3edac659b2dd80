package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.*;
import org.hibernate.annotations.ColumnTransformer;

@MappedSuperclass
abstract class Audited {
    @Version long version;
    String note;

    void annotate(String text) { note = text; }
}

@Embeddable
class Money {
    long cents;

    void add(long more) { cents += more; }

    Money plus(long more) {
        Money sum = new Money();
        sum.cents = cents + more;
        return sum;
    }
}

interface Named {
    void setName(String name);
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Product extends Audited implements Named {
    private static int created;
    @Id Long id;
    String name;
    int sold;
    Money price = new Money();
    @Transient String label;
    transient int hash;
    @ElementCollection List<String> tags;
    @ManyToOne Brand brand;

    Long getId() { return id; }
    String getName() { return name; }
    Money getPrice() { return price; }
    Brand getBrand() { return brand; }
    public void setName(String name) { this.name = name; }
    void setLabel(String label) { this.label = label; hash = 0; created++; }
    Product named(String name) { setName(name); return this; }
    void retire() { rename(sold > 0 ? "sold" : "unsold"); }
    private void rename(String name) { setName(name); }
    void dropEmptyTags() { for (Iterator<String> each = tags.iterator(); each.hasNext(); ) { if (each.next().isEmpty()) { each.remove(); } } }
    static Product create(String name) { return new Product().named(name); }

    List<String> getTags() {
        if (tags == null) { tags = new ArrayList<>(); }
        return tags;
    }

    List<String> keywords() {
        List<String> all = new ArrayList<>(tags);
        all.add(name);
        return all;
    }

    Product copy() {
        Product copy = new Product();
        copy.name = name;
        return copy;
    }

    double score(long weight) {
        try {
            return switch (name) { case "a", "b" -> 1.5 * weight; default -> sold << 2; };
        } catch (RuntimeException e) {
            return 0;
        }
    }
}

@Entity
class Brand extends Audited {
    @Id Long id;
    Money fee;
    @OneToMany(mappedBy = "brand") List<Product> products = new ArrayList<>();

    void retireAll() { products.forEach(Product::retire); }
    void renameAll(String name) { products.stream().filter(each -> each.sold == 0).forEach(each -> each.setName(name)); }
    void adopt(Product product) { products.add(product); product.brand = this; }
}

@Entity
class Shelf {
    @Id Long id;
    String title;
    @OneToMany @JoinColumn(name = "shelf_id") List<Product> children = new ArrayList<>();

    List<Product> getChildren() { return children; }
    void empty() { getChildren().clear(); }
}

@Entity
class Bundle {
    @Id Long id;
    @OneToMany(cascade = CascadeType.REMOVE) Set<Product> parts;
}

@Entity
@FencedTable(comparison = EpochComparison.REENTRANT)
class Stock {
    @Id Long id;
    int quantity;
    @Column(insertable = false) @ColumnTransformer(write = "GREATEST(writer_epoch, ?)") long writerEpoch;
    @ManyToOne Stock reserve;

    void take() { quantity--; }
}
