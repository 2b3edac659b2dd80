package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.spring.*;

@NonJobWriter(tables = {"product", "stock"}, reason = "the admin UI")
class Admin {
    Products products;
    Stocks stocks;

    void rename(long id) { products.getReferenceById(id).setName("a"); }
    void correct(Stock stock) { stock.take(); stocks.save(stock); }
    void reset() { products.reset(); }
    long count() { return products.count(); }
}

class Facade {
    Admin admin;

    // expect: UnknownEntryPoint
    void tidy() { admin.rename(1); }
}

class Pricing {
    Products products;

    @FencedWrite("product")
    int reprice(FencedTransaction tx) {
        products.findAll().forEach(each -> each.getPrice().add(1));
        products.save(new Product());
        return 1;
    }
}

class Runner {
    FencedJobs jobs;

    void fenced(Runnable work) { jobs.runIfFree("job", tx -> work.run()); }
    void later(Runnable work) { new Thread(work).start(); }
}
