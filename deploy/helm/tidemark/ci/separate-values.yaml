controllers: {separate: true}
racks: {enabled: true}
registry: {enabled: true}
admissionPolicy: {enabled: true}
auth: {allowUnauthenticated: true}
