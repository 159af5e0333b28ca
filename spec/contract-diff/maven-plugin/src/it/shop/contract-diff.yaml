before: old.yaml
after: new.yaml
