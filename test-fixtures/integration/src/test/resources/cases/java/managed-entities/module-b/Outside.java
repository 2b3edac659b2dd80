package shop;

import jakarta.persistence.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.springframework.beans.BeanUtils;
import org.springframework.data.domain.*;

class Outside {
    Products products;
    Bundles bundles;
    EntityManager em;
    Map<String, List<Product>> cache;

    record Form(String name) {
        void applyTo(Product product) { product.setName(name); }
    }

    static class View {
        void setName(String name) {}
    }

    void loaded(long id, Form form) {
        Product product = products.findById(id).orElseThrow();

        // expect: UnfencedWrite
        products.findById(id).orElseThrow().setName("a");

        // expect: UnfencedWrite
        product.sold++;

        // expect: UnfencedWrite
        product.retire();

        // expect: UnfencedWrite
        product.annotate("a");

        // expect: UnfencedWrite
        product.getPrice().add(1);

        // expect: UnfencedWrite
        product.price.cents = 0;

        // expect: UnfencedWrite
        product.getTags().add("a");

        // expect: UnfencedWrite
        product.dropEmptyTags();

        // expect: UnfencedWrite
        product.named("a").named("b");

        // expect: UnfencedWrite
        ((Named) product).setName("a");

        // expect: UnfencedWrite
        form.applyTo(product);

        // expect: UnfencedWrite
        BeanUtils.copyProperties(form, product);

        // expect: UnfencedWrite
        new Brand().adopt(product);

        // expect: UnfencedWrite
        em.find(Product.class, id).setName("a");

        // expect: UnfencedWrite
        products.reset();

        // expect: UnfencedWrite
        products.deleteByName("a");

        // expect: IndirectWrite
        bundles.deleteById(id);
    }

    void containers(Object any) {
        // expect: UnfencedWrite
        products.findAll().forEach(Product::retire);

        // expect: UnfencedWrite
        products.findByName("a").ifPresent(each -> each.setName("b"));

        // expect: UnfencedWrite
        products.findAll(PageRequest.of(0, 9)).getContent().get(0).retire();

        // expect: UnfencedWrite
        products.findAll().stream().map(Product::getPrice).forEach(price -> price.add(1));

        // expect: UnfencedWrite
        products.findAll().stream().collect(Collectors.toMap(Product::getId, Function.identity())).get(1L).retire();

        // expect: UnfencedWrite
        products.findAll().stream().collect(Collectors.groupingBy(Product::getName)).forEach((name, all) -> all.get(0).retire());

        // expect: UnfencedWrite
        for (var entry : cache.entrySet()) { for (var each : entry.getValue()) { each.retire(); } }

        // expect: UnfencedWrite
        em.createQuery("from Product", Product.class).getResultStream().forEach(each -> each.sold = 0);

        // expect: UnfencedWrite
        if (any instanceof Product product) { product.retire(); }

        // expect: UnfencedWrite
        List.of("a").forEach(products.getReferenceById(1L)::setName);

        // expect: UnfencedWrite
        products.findByName("a").orElseGet(Product::new).setName("b");

        List<Product> mixed = new ArrayList<>();
        mixed.add(new Product());
        products.findAll().forEach(mixed::add);

        // expect: UnfencedWrite
        mixed.forEach(Product::retire);
    }

    void associations(Shelf shelf, Brand brand) {
        var children = shelf.getChildren();

        // expect: UnfencedWrite
        shelf.getChildren().clear();

        // expect: UnfencedWrite
        children.removeIf(each -> each.sold == 0);

        // expect: UnfencedWrite
        shelf.empty();

        // expect: UnfencedWrite
        trim(children);

        // expect: UnfencedWrite
        brand.retireAll();

        // expect: UnfencedWrite
        brand.renameAll("a");
    }

    private static void trim(List<?> list) { list.remove(0); }

    void harmless(Product product, Shelf shelf, Brand brand, Bundle bundle) {
        product.setLabel("a");
        product.keywords().clear();
        product.getTags().size();
        product.score(1);
        product.copy().retire();
        product.getPrice().plus(1).add(1);
        product.getBrand().annotate("a");
        brand.fee.add(1);
        brand.products.clear();
        shelf.title = "a";
        shelf.getChildren().sort(Comparator.comparing(Product::getName));
        new ArrayList<>(shelf.getChildren()).clear();
        products.findAll().removeIf(each -> each.sold == 0);
        products.findAll().stream().map(each -> new View()).forEach(view -> view.setName("a"));
        BeanUtils.copyProperties(product, new View());
        Thread.currentThread().setName(product.getName());
        bundles.save(bundle);
    }

    List<Product> building(Form form, List<String> names) {
        Product product = products.findByName("a").orElse(null);
        if (product == null) {
            product = new Product();
            product.named("a").getPrice().add(1);
            product.getTags().add("a");
            form.applyTo(product);
        }
        Product.create("a").retire();
        List<Product> all = new ArrayList<>();
        for (String name : names) {
            all.add(Product.create(name));
        }
        all.forEach(Product::retire);
        Brand brand = new Brand();
        brand.adopt(new Product());
        brand.retireAll();
        return names.stream().map(Product::create).peek(each -> each.sold = 1).toList();
    }

    void saving() {
        Product product = new Product();
        product.setName("a");

        // expect: UnfencedWrite
        em.persist(product);

        // expect: UnfencedWrite
        product.setName("b");
    }
}
