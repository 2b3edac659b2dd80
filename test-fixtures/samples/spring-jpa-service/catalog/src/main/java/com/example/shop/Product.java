package com.example.shop;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import lombok.Getter;
import lombok.NoArgsConstructor;
import lombok.Setter;

@Entity
@Getter
@Setter
@NoArgsConstructor
@FencedTable(fence = Fence.TRANSACTION)
public class Product {

    @Id
    private String sku;

    private String name;
    private int price;

    @Version
    private Long version;

    public Product(String sku) {
        this.sku = sku;
    }

    public void reprice(int cents) {
        setPrice(cents);
    }
}
