package com.example.shop;

import dev.fencing.annotations.NonJobWriter;
import lombok.RequiredArgsConstructor;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequiredArgsConstructor
@NonJobWriter(tables = "product", reason = "edits in the web UI")
class ProductController {

    private final Products products;

    @PutMapping("/products/{sku}/name")
    @Transactional
    public void rename(@PathVariable String sku, @RequestBody String name) {
        Product product = products.findById(sku).orElseGet(() -> new Product(sku));
        product.setName(name);
        products.save(product);
    }
}
